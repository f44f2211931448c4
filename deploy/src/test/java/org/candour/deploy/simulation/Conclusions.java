package org.candour.deploy.simulation;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.Incident;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.identifiers.AnswerMeanings;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.application.common.projection.DerivedCase;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.application.reporting.comparison.ReviewCategories;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.Owner;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.access.AccessDecision;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.NationalDeadline;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.progress.ReviewStage;
import org.candour.engine.progress.StatutoryClock;
import org.candour.engine.summary.CaseSummariser;
import org.candour.engine.summary.ReviewSummary;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.TaskNeeds;

/** Notes what the service concludes in a simulation, without the sentences in which it says so. */
final class Conclusions implements Observer {
  private final World world;
  private final Observations observations;
  private final List<List<String>> moments = new ArrayList<>();
  private final Set<String> readWhenDecided = new HashSet<>();

  /** Each person's id by their code as a family contact. It keeps those who have since left. */
  private final Map<String, String> familyContacts = new HashMap<>();

  Conclusions(World world, Observations observations) {
    this.world = world;
    this.observations = observations;
  }

  /** Returns the conclusions after each act, in no particular order within it. */
  List<List<String>> moments() {
    return moments;
  }

  @Override
  public void changed(CaseState state) {
    for (PersonId person : world.cast().everyone()) {
      familyContacts.put(Owner.FamilyContact.of(person).code(), person.value());
    }
    List<String> lines = new ArrayList<>();
    for (JournalEntry entry : state.file().journal()) {
      lines.add(
          line(
              "verdict",
              entry.metadata().recorded().truncatedTo(ChronoUnit.MINUTES),
              entry.event().getClass().getSimpleName(),
              entry.verdict().effective(),
              entry.verdict().marks().stream()
                  .map(flag -> line(flag.kind(), flag.rule()))
                  .sorted()
                  .toList()));
    }
    // The state's own tasks have been taken out of their queues.
    new DerivedCase(state.file(), state.assessment())
        .tasks()
        .forEach(task -> addTask(task, state, lines));
    state.assessment().all().forEach(review -> addProgress(review, state.now(), lines));
    Function<PersonId, AccessDecision> access =
        AccessEngine.accessChecker(state.file(), state.assessment());
    List<PersonId> readers =
        world.cast().everyone().stream().filter(person -> access.apply(person).open()).toList();
    lines.add(line("readers", readers));
    addFigures(state, lines);
    boolean decided =
        state.assessment().reviews().stream()
            .anyMatch(review -> ReviewOutcome.of(review).isPresent());
    if ((decided || state.isOver()) && readWhenDecided.add(state.reference())) {
      addReadings(state, readers, lines);
    }
    moments.add(lines);
  }

  /**
   * The first task of a queue carries the earliest need of the whole queue. The policy's order may
   * decide which task is first, so that need is noted for the queue, and each task has its own.
   */
  private void addTask(Task task, CaseState state, List<String> lines) {
    Task.Timing timing = task.timing();
    if (task.rank().followers() > 0) {
      lines.add(
          line(
              "queue",
              task.review(),
              task.rank().followers(),
              timing.need().map(Task.Need::before)));
    }
    if (task.rank().followers() > 0 || task.rank().queued()) {
      timing =
          new Task.Timing(
              timing.since(),
              timing.from(),
              timing.due(),
              state
                  .assessment()
                  .review(task.review())
                  .flatMap(
                      review -> new TaskNeeds(state.assessment()).ofStep(review, task.step())));
    }
    lines.add(line("task", task.review(), task.step(), ownerOf(task), task.kind(), timing));
  }

  /** A named person's code is a digest of their id, which includes the id of their role. */
  private Object ownerOf(Task task) {
    return task.owner().isPerson()
        ? world.cast().everyone().stream().filter(task.owner()::is).toList()
        : withoutDigest(task.owner().code());
  }

  private String withoutDigest(String code) {
    return familyContacts.getOrDefault(code, code);
  }

  private void addProgress(ReviewStatus review, Instant now, List<String> lines) {
    for (StepStatus step : review.steps()) {
      lines.add(line("step", review.review(), step.step().id(), step.state(), step.outcome()));
      step.due()
          .forEach(
              due ->
                  lines.add(
                      line(
                          "due",
                          step.step().id(),
                          withoutDigest(due.party().code()),
                          due.rule().id(),
                          due.dueBefore(),
                          due.state())));
    }
    ReviewProgress progress = ReviewProgress.of(review, now);
    lines.add(line("outcome", progress.outcome().map(ReviewOutcome::option)));
    lines.add(line("clock", progress.clock().map(StatutoryClock::due)));
    lines.add(line("phase", progress.phase()));
    lines.add(line("stages", progress.stages().stream().map(ReviewStage::state).toList()));
    lines.add(line("compared as", new TreeSet<>(ReviewCategories.of(review.type()))));
  }

  private static void addFigures(CaseState state, List<String> lines) {
    for (ReviewSummary review :
        new CaseSummariser(state.file(), state.assessment()).summarise("case").reviews()) {
      lines.add(
          line(
              "counted",
              review.type(),
              review.decision().map(ReviewSummary.Decision::option),
              review.decided(),
              review.limit(),
              review.signedOff(),
              review.published(),
              review.ended(),
              review.conduct().map(conduct -> new TreeMap<>(conduct.days()))));
    }
    state
        .assessment()
        .facts()
        .bySubject()
        .forEach(
            (subject, facts) ->
                lines.add(
                    line("harm", subject, new Incident(facts).harm(), new Incident(facts).date())));
    lines.add(
        line(
            "name check",
            CaseIdentifiers.of(
                    "",
                    state.file().journal(),
                    Map.of(),
                    new AnswerMeanings(state.file().frameworks().versions()))
                .listed()));
  }

  /** Notes the typed words in everything that the manager, a member and two agencies can read. */
  private void addReadings(CaseState state, List<PersonId> readers, List<String> lines) {
    TenantUser manager = world.manager();
    CaseView view = world.openCase(manager, state.reference());
    for (ReviewStatus review : view.assessment().reviews()) {
      world
          .services()
          .packs()
          .make(manager, new PackTarget.OfReview(state.reference(), review.review()));
      lines.add(
          line("national deadline", view.nationalDeadline(review).map(NationalDeadline::due)));
    }
    Set<String> details = UniqueWords.in(state.assessment().facts().values().toString());
    int last = readers.size() - 1;
    for (PersonId reader :
        IntStream.of(0, last / 2, Math.max(0, last - 1), last)
            .distinct()
            .mapToObj(readers::get)
            .toList()) {
      observations
          .of(reader, state.reference())
          .forEach((name, text) -> lines.add(line(reader, "reads", name, UniqueWords.in(text))));
      lines.add(line(reader, "finds", observations.foundBy(reader, state.reference(), details)));
    }
  }

  private static String line(Object... parts) {
    return Stream.of(parts).map(String::valueOf).collect(Collectors.joining(" "));
  }
}
