package org.candour.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.simulation.UnfoldingCase.Arrival.PANEL_DECIDES;
import static org.candour.deploy.simulation.UnfoldingCase.Arrival.RAPID_REVIEW_OPENS;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.candour.application.common.command.PublicReferralCommand.PersonChoice.Place;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.application.meetings.packs.PackView;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.simulation.UnfoldingCase.Arrival;
import org.candour.deploy.simulation.UnfoldingCase.Setting;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.pathway.StepItems;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Brings the same people and events to a case in different orders, and compares its papers.
 *
 * <p>In {@code UnfoldingCase}, the police refer a girl called Ines. Five things then happen in any
 * order: her school refers her, a rapid review opens, her brother is harmed, she dies, and the
 * panel decides. A random event follows each one. The school also names a sister, who is merged
 * with someone in the case, added as a relative, added as a subject or left out.
 *
 * <p>The case is played until its report is sent. Every order must describe the same people in the
 * report, and each of these must be true:
 *
 * <ul>
 *   <li>The business manager sees every referral in each review's pack. The person who recorded the
 *       decision sees them all in the rapid review's pack.
 *   <li>The report credits each referrer.
 *   <li>Each harmed child and each death has a notice. The report gives its date and, if there are
 *       several notices, the child's name.
 *   <li>Neither the report nor a pack's summary says that Ines is safe, unless it adds that this
 *       was before her death.
 *   <li>The case keeps every name and detail that the school gave.
 * </ul>
 *
 * <p>It also enters three residents and a pair of twins with each person first, and makes the
 * residents subjects after the referral. It compares everything that the business manager can read
 * when the family must be told. Two kinds of difference are allowed:
 *
 * <ul>
 *   <li>The views of the case and its family may differ, because released API fields describe the
 *       first subject.
 *   <li>The history, the export, the redacted copy and a pack's papers may differ, because they
 *       reproduce the entries as they were made.
 * </ul>
 */
@Tag("simulation")
@Tag("long")
@Tag("database")
@DisplayName("The order in which people, referrals, deaths and reviews arrive")
class SubjectsInvariantTest {
  private static final long SEED = Long.getLong("candour.simulation.seed", 1);

  /** The observations that may differ, each with its reason. */
  private static final Map<String, String> EXCEPTIONS =
      Map.of(
          "case|family", "Released API fields describe the first subject.",
          "history|export|redacted copy|pack .* \\d+",
              "They reproduce the entries, as they were made.");

  /** The start of a cell that holds only a number, and links to a part of the pack. */
  private static final String LINKED_PAGE_NUMBER =
      "Cell\\[text=\\d+(?=, note=[^\\]]*, part=OptionalInt\\[)";

  private static final Setting KENT =
      new Setting(
          "kent", "kent-police", "practice-review", "rapid-review", "decision", "outcome-to-panel");
  private static final Setting MK =
      new Setting(
          "mk-together",
          "tvp",
          "learning-exercise",
          "child-rapid-review",
          "recommendation",
          "national-panel-outcome");

  /** Shares out all 60 orders among the ways of merging, in each of two policies. */
  @TestFactory
  @Tag("invariant")
  Stream<DynamicTest> leaves_the_sent_report_true() {
    List<List<Arrival>> orders = new Dice(new Random(SEED)).shuffled(orders(List.of()).toList());
    List<DynamicTest> tests = new ArrayList<>();
    List<Setting> settings = List.of(KENT, MK);
    int shares = settings.size() * Place.values().length;
    for (Setting setting : settings) {
      for (Place sister : Place.values()) {
        int share = tests.size();
        tests.add(
            unfold(
                setting,
                sister,
                orders.subList(
                    orders.size() * share / shares, orders.size() * (share + 1) / shares)));
      }
    }
    return tests.stream();
  }

  /**
   * Returns every order that starts in this way. The panel cannot decide before its review opens.
   */
  private static Stream<List<Arrival>> orders(List<Arrival> start) {
    return start.size() == Arrival.values().length
        ? Stream.of(start)
        : Stream.of(Arrival.values())
            .filter(
                next ->
                    !start.contains(next)
                        && (next != PANEL_DECIDES || start.contains(RAPID_REVIEW_OPENS)))
            .flatMap(next -> orders(Stream.concat(start.stream(), Stream.of(next)).toList()));
  }

  private static DynamicTest unfold(Setting setting, Place sister, List<List<Arrival>> orders) {
    return DynamicTest.dynamicTest(
        "%s, sister %s, seed %d".formatted(setting.policy(), sister, SEED),
        () -> {
          List<String> faults = new ArrayList<>();
          Map<List<String>, List<Arrival>> descriptions = new LinkedHashMap<>();
          for (List<Arrival> order : orders) {
            try (InstallationFixture installation = InstallationFixture.create()) {
              World world =
                  World.open(
                          installation,
                          new Policy(setting.policy(), false),
                          SEED + order.toString().hashCode())
                      .thorough();
              UnfoldingCase story = new UnfoldingCase(world, setting, sister);
              story.play(order);
              descriptions.putIfAbsent(story.people(), order);
              story.faults().forEach(fault -> faults.add(order + " " + fault));
            }
          }
          if (descriptions.size() > 1) {
            descriptions.forEach((people, order) -> faults.add(order + " describes " + people));
          }
          assertThat(descriptions.keySet()).allMatch(people -> people.toString().contains("Mateo"));
          assertThat(String.join("\n", faults))
              .as("%s, sister %s", setting.policy(), sister)
              .isEmpty();
        });
  }

  /** {@link SubjectDocumentsTest} says what must be said of them. */
  @Test
  void changes_nothing_that_is_said_of_unrelated_residents() throws Exception {
    SeveralSubjects residents = SeveralSubjects.residents();
    assertSame(
        withoutPageNumbers(compare(residents)),
        withoutPageNumbers(observe(residents, false)),
        "subjects added later");
  }

  /** A referral that names every subject is longer, and so moves the papers behind it. */
  private static Map<String, String> withoutPageNumbers(Map<String, String> seen) {
    Map<String, String> unnumbered = new TreeMap<>(seen);
    unnumbered.replaceAll(
        (name, text) ->
            name.endsWith(" cover")
                ? text.replaceAll(", \\d+]", "]").replaceAll(LINKED_PAGE_NUMBER, "Cell[text=")
                : text.replaceAll("\\(page \\d+\\)", "(page)"));
    return unnumbered;
  }

  @Test
  void changes_nothing_that_is_said_of_twins() throws Exception {
    compare(SeveralSubjects.twins());
  }

  private static Map<String, String> compare(SeveralSubjects people) throws Exception {
    Map<String, String> expected = observe(people, true);
    assertThat(expected.get("case summary"))
        .contains(people.subjects().stream().map(SeveralSubjects.Subject::name).toList());
    for (int first = 1; first < people.subjects().size(); first++) {
      assertSame(
          expected, observe(people.startingWith(first), true), "subject " + first + " first");
    }
    return expected;
  }

  private static void assertSame(
      Map<String, String> expected, Map<String, String> actual, String order) {
    assertThat(actual.keySet()).isEqualTo(expected.keySet());
    assertThat(
            expected.keySet().stream()
                .flatMap(name -> difference(name, expected.get(name), actual.get(name)).stream()))
        .as("seed %d, %s", SEED, order)
        .isEmpty();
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

  private static Map<String, String> observe(SeveralSubjects people, boolean together)
      throws Exception {
    try (InstallationFixture installation = InstallationFixture.create()) {
      World world = World.open(installation, people.policy(), SEED).thorough();
      TenantUser manager = world.manager();
      String reference = people.refer(world, together);
      SeveralSubjects.playUntil(world, reference, SubjectsInvariantTest::involvesTheFamily);
      Family family = world.openCase(manager, reference).family();
      world.makePack(reference, "review-1");
      Map<String, String> seen = new TreeMap<>();
      new Observations(world, installation)
          .of(manager.person(), reference)
          .forEach((name, text) -> seen.put(withoutIds(name, family), withoutIds(text, family)));
      seen.keySet().removeIf(name -> EXCEPTIONS.keySet().stream().anyMatch(name::matches));
      PackView pack =
          world
              .services()
              .packs()
              .view(manager, new PackTarget.OfReview(reference, "review-1"), 1)
              .orElseThrow();
      List<List<Passage>> summary =
          pack.parts().stream()
              .filter(PackView.Part::isSummary)
              .map(PackView.Part::passages)
              .toList();
      seen.put("case summary", withoutIds(summary.toString(), family));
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
