package org.candour.config.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ThreeWayMergeTest {
  private static final String BASE =
      """
      # ours
      quorum: [council, police]
      steps:
        one: { name: First, who: council }
        two: { name: Second }
      """;

  @Test
  void keepsTheChangesOfBothSides() {
    String theirText =
        BASE.replace("name: First", "name: The first").replace("police]", "police, a]");
    String myText =
        BASE.replace("two: { name: Second }", "three: {}").replace("police]", "police, b]");
    ThreeWayMerge merge = ThreeWayMerge.of(BASE, theirText, myText);
    assertEquals(List.of(), merge.conflicts());
    assertEquals(
        theirText.replace("a]", "a, b]").replace("two: { name: Second }", "three: {}"),
        merge.text());
  }

  @Test
  void anInsertedQuestionKeepsItsPlaceUnlessBothChangedTheForm() {
    String base = "name: Ours\nstep:\n  asks:\n    last: { name: Last }\n";
    String mine = base.replace("    last", "    first: { name: First }\n    last");

    String merged = ThreeWayMerge.of(base, base.replace("Ours", "Theirs"), mine).text();
    ThreeWayMerge both = ThreeWayMerge.of(base, base.replace("Last", "Final"), mine);

    assertThat(merged).containsSubsequence("Theirs", "First", "Last");
    assertThat(both.conflicts()).isEmpty();
    assertThat(both.text()).contains("First", "Final");
  }

  @Test
  void identicalChangesAreAppliedOnce() {
    String both = BASE.replace("police]", "police, a]");
    assertEquals(both, ThreeWayMerge.of(BASE, both, both).text());
    assertEquals(
        both.replace("Second", "2"),
        ThreeWayMerge.of(BASE, both, both.replace("Second", "2")).text());
  }

  @Test
  void onlyOverlappingChangesConflict() {
    String theirText = BASE.replace("First", "The first");
    String myText = BASE.replace("First", "Number one").replace("Second", "Number two");
    ThreeWayMerge merge = ThreeWayMerge.of(BASE, theirText, myText);
    assertEquals(theirText.replace("Second", "Number two"), merge.text());
    ThreeWayMerge.Conflict clash = merge.conflicts().get(0);
    assertEquals("steps.one.name", clash.path());
    assertEquals(Optional.of("The first"), clash.newestValue());
    assertEquals(Optional.of("Number one"), clash.mine());
    assertEquals(myText, clash.applyMineTo(merge.text()));
  }

  @Test
  void aChangeAndADeletionConflict() {
    String gone = BASE.replace("  one: { name: First, who: council }\n", "");
    String changed = BASE.replace("First", "The first");
    ThreeWayMerge.Conflict back = ThreeWayMerge.of(BASE, gone, changed).conflicts().get(0);
    assertEquals("steps.one", back.path());
    assertEquals(Optional.empty(), back.newestValue());
    assertEquals(gone + "  one: { name: The first, who: council }\n", back.applyMineTo(gone));
    ThreeWayMerge.Conflict out = ThreeWayMerge.of(BASE, changed, gone).conflicts().get(0);
    assertEquals(gone, out.applyMineTo(changed));
  }

  @Test
  void unparseableTextConflictsAsAWhole() {
    ThreeWayMerge merge = ThreeWayMerge.of(BASE, BASE.replace("First", "1"), "steps: [");
    assertEquals("", merge.conflicts().get(0).path());
    assertEquals("steps: [", merge.conflicts().get(0).applyMineTo(merge.text()));
  }
}
