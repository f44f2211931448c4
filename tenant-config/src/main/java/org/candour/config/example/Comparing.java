package org.candour.config.example;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.body.Chair;
import org.candour.engine.people.Unheld;
import org.candour.journal.Mark;
import org.candour.quorum.Need;
import org.candour.quorum.QuorumVerdict;
import org.candour.rule.Reason;

/**
 * Compares the actual outcome of an example with its expectations and describes each difference in
 * a sentence.
 */
final class Comparing {
  static final Set<String> NONE = Set.of("none");

  private final ExampleRun run;
  private final Example example;
  private final EngineReply said;
  private final RoutineWords routine;
  private final DueWords dues;
  private final StepWords steps;
  private final List<String> differences = new ArrayList<>();
  private final Map<List<String>, Object> now = new LinkedHashMap<>();

  Comparing(ExampleRun run, Example example, EngineReply said) {
    this.run = run;
    this.example = example;
    this.said = said;
    this.routine = new RoutineWords(run);
    this.dues = new DueWords(run, example);
    this.steps = new StepWords(run, example);
  }

  /**
   * Returns the actual values that differ from those expected, by path under {@code then}. An empty
   * path marks a difference that cannot be written back.
   */
  Map<List<String>, Object> now() {
    return now;
  }

  /** Returns the rules behind the differences. */
  List<String> behind() {
    return new RulesBehind(example.then(), said).rules(now);
  }

  /** Returns whether the action was refused or a meeting unexpectedly lacks attendees. */
  boolean bars() {
    return !said.refused().isEmpty()
        || "not quorate".equals(now.get(List.of("quorum")))
        || now.containsKey(List.of("missing"));
  }

  /** Returns the ids of the rules that refused the action. */
  private Set<String> refusing() {
    return said.refused().stream()
        .map(Comparing::ground)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  List<String> differences() {
    Then then = example.then();
    refused(then.refused());
    if (!differences.isEmpty()) {
      return differences;
    }
    then.marks()
        .forEach(
            (kind, rules) -> set(List.of("marked", kind), "Marked " + kind, rules, marked(kind)));
    then.due()
        .forEach((rule, due) -> text(List.of("due", rule), "Due by " + rule, due, dues.of(rule)));
    then.overdue().ifPresent(rules -> set(List.of("overdue"), "Overdue", rules, dues.overdue()));
    then.tests()
        .forEach(
            (rule, answer) ->
                text(List.of("tests", rule), "Test " + rule, answer, steps.test(rule)));
    then.steps()
        .forEach(
            (step, state) ->
                text(List.of("steps", step), "Step " + step, state, steps.state(step)));
    then.options()
        .forEach(
            (step, options) ->
                set(List.of("options", step), "Options of " + step, options, steps.options(step)));
    then.seats()
        .forEach(
            (body, seats) ->
                set(List.of("seats", body), "Seats of " + body, seats, steps.seats(body)));
    then.settles()
        .forEach(
            (step, who) ->
                text(List.of("settles", step), "Settles " + step, who, steps.settles(step)));
    then.tells()
        .forEach(
            (step, who) -> set(List.of("tells", step), "Told by " + step, who, steps.tells(step)));
    then.unheld()
        .forEach((post, by) -> set(List.of("unheld", post), "Without " + post, by, unheld(post)));
    then.unseen()
        .forEach(
            (who, steps) -> set(List.of("unseen", who), "Unseen by " + who, steps, unseen(who)));
    opens(then);
    then.toDeclare()
        .forEach(
            (who, ids) ->
                set(List.of("to declare", who), "To be declared by " + who, ids, toDeclare(who)));
    meeting(then);
    then.programme()
        .forEach(
            (rule, how) ->
                text(List.of("programme", rule), "Programme " + rule, how, routine.of(rule)));
    then.duties()
        .forEach(
            (duty, how) -> text(List.of("duties", duty), "Duty " + duty, how, routine.duty(duty)));
    then.agenda()
        .forEach(
            (body, items) ->
                set(List.of("agenda", body), "Agenda of " + body, items, routine.agenda(body)));
    PaperWords papers = new PaperWords(run, example);
    then.sees()
        .forEach(
            (paper, who) ->
                set(List.of("sees", paper), "Seen " + paper, who, papers.sees(paper, who)));
    then.drawn()
        .forEach(
            (paper, from) ->
                set(List.of("drawn", paper), "Drawn " + paper, from, papers.drawn(paper)));
    then.entries()
        .forEach(
            (paper, lines) ->
                text(
                    List.of(),
                    "Entries " + paper,
                    String.join(", ", lines),
                    papers.entries(paper)));
    then.drafts()
        .ifPresent(expected -> set(List.of("drafts"), "Drafts", expected, papers.drafts()));
    then.says().forEach(this::says);
    return differences;
  }

  private void meeting(Then then) {
    then.quorum()
        .ifPresent(
            q ->
                text(
                    List.of("quorum"),
                    "Quorum",
                    q,
                    said.quorum().map(v -> words(v.state())).orElse("none")));
    then.missing().ifPresent(who -> set(List.of("missing"), "Missing", who, missing()));
    then.vote()
        .ifPresent(
            v ->
                text(
                    List.of("vote"),
                    "Vote",
                    v,
                    said.vote().map(o -> words(o.state())).orElse("none")));
    then.chair().ifPresent(who -> set(List.of("chair"), "Chair", who, chair()));
  }

  private void refused(Optional<Set<String>> expected) {
    Set<String> rules = refusing();
    Set<String> wanted = expected.orElse(Set.of());
    if (!rules.equals(new TreeSet<>(wanted))) {
      now.put(List.of("refused"), List.copyOf(rules));
      String why = said.refused().stream().map(Reason::says).collect(Collectors.joining(" "));
      differences.add(
          "Expected it to be "
              + (wanted.isEmpty() ? "admitted" : "refused for " + list(wanted))
              + ", but it was "
              + (rules.isEmpty() ? "admitted." : "refused for " + list(rules) + ": " + why));
    }
  }

  static String ground(Reason reason) {
    return reason
        .rule()
        .map(rule -> rule.id().value())
        .orElseGet(() -> reason.kind().name().toLowerCase(Locale.UK));
  }

  private Set<String> unheld(String post) {
    return run.unheld().stream()
        .filter(one -> one.post().equals(post))
        .map(Unheld::agency)
        .collect(Collectors.toSet());
  }

  private Set<String> marked(String kind) {
    return said.marks().stream()
        .filter(mark -> words(mark.kind()).equals(kind))
        .flatMap(mark -> mark.rule().stream())
        .collect(Collectors.toSet());
  }

  private static String words(Mark.Kind kind) {
    return words((Enum<?>) kind);
  }

  static String words(Enum<?> word) {
    return word.name().toLowerCase(Locale.UK).replace('_', ' ');
  }

  private void opens(Then then) {
    then.opensFor().stream()
        .filter(who -> !run.opens(who))
        .forEach(who -> other("The case does not open for " + who + "."));
    then.closedTo().stream()
        .filter(run::opens)
        .forEach(who -> other("The case opens for " + who + "."));
  }

  /** Records a difference that has no single path. */
  private void other(String words) {
    now.put(List.of(), words);
    differences.add(words);
  }

  private Set<String> toDeclare(String who) {
    return run.seen(who).toDeclare().stream()
        .map(org.candour.pathway.Access.Declaration::id)
        .collect(Collectors.toSet());
  }

  private Set<String> unseen(String who) {
    return run.seen(who).unseen().stream().map(u -> u.step().id()).collect(Collectors.toSet());
  }

  private Set<String> missing() {
    return said.quorum().map(QuorumVerdict::needs).stream()
        .flatMap(Collection::stream)
        .filter(need -> !need.met())
        .map(Need::label)
        .collect(Collectors.toSet());
  }

  private Set<String> chair() {
    Chair chair = said.chair().orElseThrow(() -> new Cannot("No body meets in this example."));
    Set<String> who = new LinkedHashSet<>(chair.posts());
    chair.agency().ifPresent(who::add);
    if (chair.state() != Chair.State.SET) {
      who.add(words(chair.state()));
    }
    return who;
  }

  private void says(String words) {
    String all =
        Stream.of(
                said.refused().stream()
                    .map(r -> r.says() + " " + r.remedy().orElse(""))
                    .collect(Collectors.joining(" ")),
                said.marks().stream().map(Mark::says).collect(Collectors.joining(" ")),
                said.quorum().map(QuorumVerdict::says).orElse(""),
                said.vote().map(v -> v.says()).orElse(""),
                said.chair().map(Chair::says).orElse(""),
                routine.says(),
                dues.says())
            .collect(Collectors.joining(" "));
    if (!all.contains(words)) {
      now.put(List.of(), words);
      differences.add("Expected the words “" + words + "”, but it said: " + all.strip());
    }
  }

  private void text(List<String> at, String what, String expected, String actual) {
    if (!expected.equals(actual)) {
      now.put(at, actual);
      differences.add(what + ": expected “" + expected + "”, but it is “" + actual + "”.");
    }
  }

  private void set(List<String> at, String what, Set<String> expected, Set<String> actual) {
    Set<String> wanted = expected.equals(NONE) && actual.isEmpty() ? Set.of() : expected;
    if (!wanted.equals(actual)) {
      now.put(at, actual.isEmpty() ? "none" : List.copyOf(new TreeSet<>(actual)));
      differences.add(what + ": expected " + list(expected) + ", but it is " + list(actual) + ".");
    }
  }

  private static String list(Collection<String> all) {
    return all.isEmpty() ? "none" : new TreeSet<>(all).toString();
  }
}
