package org.candour.config.lint;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.form.Field;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.FactUse;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.validation.FactsAnswered;

/** Reports a fact that a test, condition or time limit depends on but that no form asks for. */
final class UnaskedFactCheck implements SemanticChecks.Check {
  @Override
  public void check(Framework framework, Violations found) {
    Set<String> asked = new HashSet<>();
    framework.pathways().forEach(review -> asked.addAll(FactUse.factsAsked(review)));
    Map<String, String> never = new HashMap<>();
    framework
        .ofCase()
        .ifPresent(duties -> note(FactUse.factsRead(duties), asked, "the case duties", never));
    // A fact that a referral states is known to be false until that referral is made.
    Set<String> stated = new HashSet<>();
    for (ReviewType review : framework.reviews().values()) {
      stated.addAll(FactsAnswered.byReferral(review, framework).keySet());
    }
    for (ReviewType review : framework.reviews().values()) {
      Set<String> here = FactUse.factsAsked(review);
      here.addAll(stated);
      note(FactUse.factsRead(review), here, "“" + review.name() + "”", never);
    }
    for (Constitution constitution : framework.bodies().values()) {
      note(FactUse.factsRead(constitution), asked, "“" + constitution.body().name() + "”", never);
    }
    for (EscalationPath path : framework.escalationPaths().values()) {
      note(FactUse.factsRead(path), asked, "“" + path.name() + "”", never);
    }
    for (Field fact : framework.facts().values()) {
      if (never.containsKey(fact.id())) {
        found.in("facts." + fact.id()).add(Kind.NEVER_ASKED, fact.label(), never.get(fact.id()));
      }
    }
  }

  /** Keeps the first reader of each fact that is not asked for. */
  private static void note(
      Stream<String> read, Set<String> asked, String reader, Map<String, String> never) {
    read.filter(fact -> !asked.contains(fact)).forEach(fact -> never.putIfAbsent(fact, reader));
  }
}
