package org.candour.deploy.simulation;

import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.OnDate;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.tasks.Task;

/**
 * A case about several people, who can be referred in any order.
 *
 * @param facts those of the case, which belong to no one person
 * @param siblings whether the subjects are brothers and sisters, rather than unrelated
 */
record SeveralSubjects(
    Policy policy,
    String type,
    Map<String, Value> facts,
    List<Subject> subjects,
    boolean siblings,
    List<Relative> relatives) {
  private static final Value YES = new Value.YesNo(true);
  private static final Value NO = new Value.YesNo(false);
  private static final int MOST_ACTS = 250;

  record Subject(
      String name, String sex, String born, Optional<String> died, Map<String, Value> facts) {}

  record Relative(String name, String relationship, String of) {}

  /** Mila died two days after the incident, and Theo survived. */
  static SeveralSubjects twins() {
    return new SeveralSubjects(
        new Policy("mk-together", false),
        "child-rapid-review",
        Map.of("normally-resident", YES, "threshold-disputed", NO, "other-threshold-disputed", NO),
        List.of(
            twin("Mila Novak", "female", Optional.of("2026-06-03")),
            twin("Theo Novak", "male", Optional.empty())),
        true,
        List.of(
            new Relative("Ana Novak", "mother", "Mila Novak"),
            new Relative("Luka Novak", "father", "Theo Novak")));
  }

  private static Subject twin(String name, String sex, Optional<String> died) {
    return new Subject(
        name,
        sex,
        "2025-11-20",
        died,
        Map.of(
            "subject",
            new Value.Choice("child"),
            "incident-on",
            day("2026-06-01"),
            "died",
            new Value.YesNo(died.isPresent()),
            "seriously-harmed",
            YES,
            "looked-after",
            NO,
            "care-leaver",
            NO,
            "domestic-death",
            NO));
  }

  /**
   * Three unrelated residents of a care home. Walter died, and nobody knows when Nirmala was
   * harmed.
   */
  static SeveralSubjects residents() {
    return new SeveralSubjects(
        new Policy("dudley", false),
        "safeguarding-adult-review",
        Map.of("in-area", YES),
        List.of(
            resident("Elsie Barrow", "female", "1938-03-02", day("2026-05-12"), Optional.empty()),
            resident(
                "Walter Finch", "male", "1941-07-19", day("2026-05-18"), Optional.of("2026-05-31")),
            resident(
                "Nirmala Rao", "female", "1944-11-08", new Value.NotKnown(), Optional.empty())),
        false,
        List.of(
            new Relative("Susan Barrow", "daughter", "Elsie Barrow"),
            new Relative("Jean Finch", "spouse", "Walter Finch"),
            new Relative("Paul Finch", "son", "Walter Finch"),
            new Relative("Vikram Rao", "son", "Nirmala Rao")));
  }

  private static Subject resident(
      String name, String sex, String born, Value harmed, Optional<String> died) {
    return new Subject(
        name,
        sex,
        born,
        died,
        Map.of(
            "incident-on",
            harmed,
            "adult-died",
            new Value.YesNo(died.isPresent()),
            "adult-abuse-serious",
            YES));
  }

  private static Value day(String day) {
    return new Value.Moment(new OnDate(LocalDate.parse(day)));
  }

  /** Returns the same case with another subject entered first. */
  SeveralSubjects startingWith(int index) {
    List<Subject> order = new ArrayList<>(subjects);
    Collections.rotate(order, -index);
    return new SeveralSubjects(policy, type, facts, order, siblings, relatives);
  }

  /** Refers everyone, and returns the case's reference. */
  String refer(World world) {
    return refer(world, true);
  }

  /**
   * Unless they come together, the others are in the referral as relatives and become subjects
   * later.
   */
  String refer(World world, boolean together) {
    ReviewType review = world.framework().pathway(type).orElseThrow();
    Subject first = subjects.get(0);
    Map<String, Value> ofCase = new HashMap<>(world.answers().facts(world.framework(), review));
    ofCase.putAll(facts);
    ofCase.putAll(first.facts());
    Map<String, Value> ofFirst = details(first);
    Map<Meaning, String> askedAsFacts =
        Map.of(
            Meaning.SUBJECT_NAME,
            FamilyFields.NAME,
            Meaning.SUBJECT_BIRTH,
            FamilyFields.BORN,
            Meaning.SUBJECT_DEATH,
            FamilyFields.DIED_ON);
    for (String fact : review.referral().facts()) {
      String detail = askedAsFacts.get(world.framework().meanings().of(fact));
      if (detail != null) {
        ofCase.put(fact, Objects.requireNonNullElse(ofFirst.remove(detail), new Value.NotKnown()));
      }
    }
    List<Map<String, Value>> people = new ArrayList<>();
    Map<Integer, Map<String, Value>> further = new HashMap<>();
    for (Subject subject : subjects.subList(1, subjects.size())) {
      Map<String, Value> details = details(subject);
      if (siblings) {
        details.putAll(
            details(
                new Relative(
                    subject.name(),
                    subject.sex().equals("male") ? "brother" : "sister",
                    first.name())));
      }
      further.put(people.size(), subject.facts());
      people.add(details);
    }
    relatives.forEach(relative -> people.add(details(relative)));
    ReferralCommand.Refer referral =
        new ReferralCommand.Refer(
            type,
            world.dice().pick(world.cast().agencies()),
            ofCase,
            world.answers().to(review.referral().questions(), "", new Facts(ofCase)),
            Optional.of(
                new ReferralCommand.ReferredFamily(
                    ofFirst, people, together ? further : Map.of())));
    String reference = world.refer(referral);
    world.tally().referred(reference, review, world.clock().today());
    if (!together) {
      new TreeMap<>(further)
          .forEach(
              (index, own) ->
                  Scene.of(world, reference)
                      .execute(new FamilyCommand.RecordSubject(Family.relativeId(index + 1), own)));
    }
    return reference;
  }

  private static Map<String, Value> details(Subject subject) {
    Map<String, Value> details =
        new HashMap<>(
            Map.of(
                FamilyFields.NAME,
                new Value.Text(subject.name()),
                FamilyFields.SEX,
                new Value.Choice(subject.sex()),
                FamilyFields.BORN,
                day(subject.born())));
    subject.died().ifPresent(died -> details.put(FamilyFields.DIED_ON, day(died)));
    return details;
  }

  private Map<String, Value> details(Relative relative) {
    int index = subjects.stream().map(Subject::name).toList().indexOf(relative.of());
    return Map.of(
        FamilyFields.NAME,
        new Value.Text(relative.name()),
        FamilyFields.RELATIONSHIP,
        new Value.Choice(relative.relationship()),
        FamilyFields.RELATED_TO,
        new Value.Choice(index == 0 ? Family.SUBJECT : Family.relativeId(index)));
  }

  /** Does the case's tasks, undisturbed and towards a full review, until a condition holds. */
  static void playUntil(World world, String reference, Predicate<CaseState> reached) {
    playUntil(world, reference, reached, (state, task) -> true, Observer.NONE);
  }

  static void playUntil(
      World world,
      String reference,
      Predicate<CaseState> reached,
      BiPredicate<CaseState, Task> wanted,
      Observer observer) {
    Plot plot = new Plot(world.dice(), Plot.Depth.DEEP);
    for (int act = 0; act < MOST_ACTS; act++) {
      CaseState state = CaseState.read(world, reference);
      world.tally().note(state);
      observer.changed(state);
      if (reached.test(state)) {
        return;
      }
      List<Task> tasks = state.current().stream().filter(task -> wanted.test(state, task)).toList();
      if (tasks.isEmpty()) {
        world.clock().advance(Duration.ofDays(1));
        continue;
      }
      Task task = world.dice().pick(tasks);
      world.clock().advance(Duration.ofMinutes(30));
      state
          .owners(task, world.dice().shuffled(world.cast().everyone()))
          .findFirst()
          .map(world.cast()::user)
          .ifPresent(
              user ->
                  TaskPages.perform(
                      new Visit(world, plot, user, world.openCase(user, reference), task)));
    }
    throw new AssertionError(
        reference + " did not get there: " + CaseState.read(world, reference).current());
  }
}
