package org.candour.config.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.candour.config.edit.YamlEdits;
import org.candour.config.edit.YamlLayout;
import org.junit.jupiter.api.Test;

class PolicyNodeTest {

  private static final String TEXT =
      """
    quorum:   # agreed in May
      each of: [council, police]
    documents:
      Guide v1.2: The guide
    """;

  private final PolicyNode root = YamlLayout.of(TEXT).orElseThrow().node(PolicyPath.ROOT);

  @Test
  void a_missing_node_or_one_of_another_shape_reads_as_empty() {
    assertThat(root.get("chair").get("post").exists()).isFalse();
    assertThat(root.items("chair")).isEmpty();
    assertThat(root.text("quorum")).isEmpty();
    assertThat(root.get("quorum").get("each of").keys()).isEmpty();
  }

  @Test
  void a_node_knows_its_path_and_key() {
    PolicyNode police = root.get("quorum").items("each of").get(1);

    assertThat(police.path().ancestry())
        .extracting(PolicyPath::text)
        .containsExactly("quorum.each of[1]", "quorum.each of", "quorum");
    assertThat(police.key()).isEqualTo("each of");
    assertThat(root.get("documents").children())
        .extracting(PolicyNode::key)
        .containsExactly("Guide v1.2");
  }

  @Test
  void editing_a_copy_changes_only_those_bytes() {
    PolicyNode edited = root.copy();
    edited.open("quorum").set("each of", List.of("council", "police", "health"));

    assertThat(YamlEdits.apply(TEXT, YamlEdits.between(root, edited)))
        .isEqualTo(TEXT.replace("police", "police, health"));
  }

  @Test
  void a_path_is_not_within_a_sibling_that_starts_with_the_same_letters() {
    PolicyPath limit = PolicyPath.of("reviews.rapid.steps.meet-again.limits[0]");

    assertThat(limit.isWithin("reviews.rapid.steps.meet")).isFalse();
    assertThat(limit.isWithin(limit.parent())).isTrue();
    assertThat(limit.ancestry())
        .filteredOn(PolicyPath::isStep)
        .extracting(PolicyPath::key)
        .containsExactly("meet-again");
  }
}
