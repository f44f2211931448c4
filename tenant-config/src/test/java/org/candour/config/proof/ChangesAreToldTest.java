package org.candour.config.proof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.candour.config.Catalogue;
import org.candour.config.defect.Defects;
import org.candour.config.plain.Markdown;
import org.candour.config.plain.PlainPolicy;
import org.candour.config.plain.PolicyChanges;
import org.candour.config.tree.Node;
import org.candour.config.tree.Yaml;
import org.candour.framework.Framework;
import org.candour.tenancy.PartnershipId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Mutates a framework in one place and compares it with the original, sentence by sentence. */
@DisplayName("Every change to a framework shows in the comparison of versions")
class ChangesAreToldTest {
  private static final int SAMPLE = 12;
  private static final long SEED = 20260318L;

  static Stream<PartnershipId> shipped() {
    return Catalogue.partnerships().stream();
  }

  @ParameterizedTest
  @MethodSource("shipped")
  void in_some_places(PartnershipId partnership) {
    told(partnership, SAMPLE);
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("shipped")
  void in_every_place(PartnershipId partnership) {
    told(partnership, Integer.MAX_VALUE);
  }

  private static void told(PartnershipId partnership, int most) {
    Node.Keys root = Yaml.tree(Catalogue.text(partnership), new Defects()).orElseThrow().root();
    PlainPolicy was = PlainPolicy.of(read(Removal.hoisted(root, root, Optional.empty())));
    String words = Markdown.of(was);
    List<Mutation> bends = new ArrayList<>(Mutations.of(root));
    Collections.shuffle(bends, new Random(SEED));
    int changed = 0;
    List<String> wrong = new ArrayList<>();
    for (Mutation bend : bends.subList(0, Math.min(most, bends.size()))) {
      Optional<PlainPolicy> is = MutationReader.read(bend.root()).map(PlainPolicy::of);
      if (is.isEmpty() || Markdown.of(is.get()).equals(words)) {
        continue;
      }
      changed++;
      List<PolicyChanges.Changed> all = PolicyChanges.between(was, is.get()).all();
      if (all.isEmpty()) {
        wrong.add(bend.words() + ": nothing is told");
      }
      all.stream()
          .filter(one -> one.was().equals(one.is()))
          .forEach(one -> wrong.add(bend.words() + ": " + one));
    }
    assertTrue(changed > 0, "none could be tried");
    assertEquals(List.of(), wrong);
  }

  private static Framework read(Node.Keys root) {
    return MutationReader.read(root).orElseThrow();
  }
}
