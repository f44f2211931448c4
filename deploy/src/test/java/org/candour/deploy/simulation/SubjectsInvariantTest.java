package org.candour.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.launch.TestScope;
import org.candour.domain.pathway.StepItems;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Refers the same people in different orders, and compares what the business manager can read. */
@Tag("simulation")
@Tag("invariant")
@Tag("sampled")
@Tag("database")
@DisplayName("The order in which a case's subjects are entered")
class SubjectsInvariantTest {
  private static final long SEED = Long.getLong("candour.simulation.seed", 1);

  /** The observations that may differ, each with its reason. */
  private static final Map<String, String> EXCEPTIONS =
      Map.of(
          "case|family", "Released API fields describe the first subject.",
          "history|export|redacted copy|pack .* \\d+",
              "They reproduce the entries, as they were made.");

  @Test
  void changes_nothing_that_is_said_of_unrelated_residents() throws Exception {
    Map<String, String> seen = compare(SeveralSubjects.residents());

    assertThat(seen.get("family letter INVITATION Paul Finch"))
        .contains("worked with Walter.")
        .doesNotContain("Elsie", "Nirmala");
    assertThat(seen.get("family letter INVITATION Nirmala Rao"))
        .contains("worked with you.")
        .doesNotContain("Elsie", "Walter");
    assertThat(seen.get("pack review-1 1 cover"))
        .containsSubsequence(
            "Elsie Barrow",
            "12 May 2026",
            "Susan",
            "Walter Finch",
            "18 May 2026",
            "Died: 31 May 2026",
            "Paul",
            "Nirmala Rao",
            "not known",
            "Vikram")
        .doesNotContain("Other family");
  }

  @Test
  @Tag("long")
  void changes_nothing_that_is_said_of_twins() throws Exception {
    assertThat(compare(SeveralSubjects.twins()).get("family letter INVITATION Ana Novak"))
        .contains("worked with Mila and Theo.");
  }

  private static Map<String, String> compare(SeveralSubjects people) throws Exception {
    Map<String, String> expected = observe(people);
    for (int first = 1; first < (TestScope.WHOLE ? people.subjects().size() : 2); first++) {
      Map<String, String> actual = observe(people.startingWith(first));
      assertThat(actual.keySet()).isEqualTo(expected.keySet());
      assertThat(
              expected.entrySet().stream()
                  .flatMap(
                      seen ->
                          difference(
                              seen.getKey(),
                              seen.getValue(),
                              actual.getOrDefault(seen.getKey(), ""))
                              .stream()))
          .as("seed %d, subject %d first", SEED, first)
          .isEmpty();
    }
    return expected;
  }

  private static Optional<String> difference(String name, String expected, String actual) {
    int at = Arrays.mismatch(expected.toCharArray(), actual.toCharArray());
    return at < 0
        ? Optional.empty()
        : Optional.of(name + ": " + around(expected, at) + " <> " + around(actual, at));
  }

  private static String around(String text, int at) {
    return text.substring(Math.max(0, at - 80), Math.min(text.length(), at + 80));
  }

  private static Map<String, String> observe(SeveralSubjects people) throws Exception {
    try (InstallationFixture installation = InstallationFixture.create()) {
      World world = World.open(installation, people.policy(), SEED).thorough();
      TenantUser manager = world.cast().manager();
      String reference = people.refer(world);
      SeveralSubjects.playUntil(world, reference, SubjectsInvariantTest::involvesTheFamily);
      Family family = world.openCase(manager, reference).family();
      assertThat(
              world
                  .services()
                  .packs()
                  .make(manager, new PackTarget.OfReview(reference, "review-1")))
          .isInstanceOf(Outcome.Done.class);
      Map<String, String> seen = new TreeMap<>();
      new Observations(world, installation)
          .of(manager.person(), reference)
          .forEach((name, text) -> seen.put(withoutIds(name, family), withoutIds(text, family)));
      seen.keySet().removeIf(name -> EXCEPTIONS.keySet().stream().anyMatch(name::matches));
      return seen;
    }
  }

  private static boolean involvesTheFamily(CaseState state) {
    return state.assessment().reviews().stream()
        .flatMap(review -> review.steps().stream())
        .anyMatch(
            step ->
                step.state() == StepStatus.State.OPEN
                    && step.step().items().isFor(StepItems.ForEach.FAMILY_MEMBER));
  }

  /**
   * A letter is filed under its recipient's id, and each installation makes its own ids for
   * records.
   */
  private static String withoutIds(String text, Family family) {
    String named = text.replaceAll("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}", "id");
    for (FamilyMember member : family.members()) {
      named =
          named.replaceAll(" " + member.id() + "(?=$|, letterhead)", " " + member.displayName());
    }
    return named;
  }
}
