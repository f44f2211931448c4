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
import org.candour.domain.body.Chair;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.quorum.QuorumRequirement;
import org.candour.domain.quorum.QuorumVerdict;
import org.candour.domain.rule.Reason;
import org.candour.engine.people.VacantAgencyPost;

/**
 * Compares the actual outcome of an example with its expectations and describes each difference in
 * a sentence.
 */
final class ExpectationComparison {
  static final Set<String> NONE = Set.of("none");
  private static final String ANY_RULE = "rule";

  private final ExampleRun run;
  private final Example example;
  private final EngineReply reply;
  private final ExampleRecurrenceFormatter formatter;
  private final ExampleDeadlineFormatter dues;
  private final ExampleStepFormatter steps;
  private final List<String> differences = new ArrayList<>();
  private final Map<List<String>, Object> now = new LinkedHashMap<>();

  ExpectationComparison(ExampleRun run, Example example, EngineReply reply) {
    this.run = run;
    this.example = example;
    this.reply = reply;
    this.formatter = new ExampleRecurrenceFormatter(run);
    this.dues = new ExampleDeadlineFormatter(run, example);
    this.steps = new ExampleStepFormatter(run, example);
  }

  /**
   * Returns the actual values that differ from those expected, by path under {@code then}. An empty
   * path marks a difference that cannot be written back.
   */
  Map<List<String>, Object> actualValues() {
    return now;
  }

  /** Returns the rules behind the differences. */
  List<String> relatedRules() {
    return new DifferenceRuleFinder(example.then(), reply).rules(now);
  }

  /** Returns whether the action was refused or a meeting unexpectedly lacks attendees. */
  boolean isBlocked() {
    return !reply.refused().isEmpty()
        || "not quorate".equals(now.get(List.of("quorum")))
        || now.containsKey(List.of("missing"));
  }

  /** Returns the ids of the rules that refused the action. */
  private Set<String> refusingRules(Set<String> expected) {
    return reply.refused().stream()
        .map(reason -> isUnnamedSeatRule(reason, expected) ? ANY_RULE : ruleIdOrKind(reason))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Stored examples expect a person without a seat to be refused under no particular rule. */
  private static boolean isUnnamedSeatRule(Reason reason, Set<String> expected) {
    return expected.contains(ANY_RULE)
        && !expected.contains(ruleIdOrKind(reason))
        && reason.kind() == Reason.Kind.RULE
        && reason.field().equals(Optional.of("person"));
  }

  List<String> differences() {
    ExampleExpectations then = example.then();
    refused(then.refused());
    if (!differences.isEmpty()) {
      return differences;
    }
    then.marks()
        .forEach(
            (kind, rules) ->
                compareSet(List.of("marked", kind), "Marked " + kind, rules, marked(kind)));
    then.due()
        .forEach(
            (rule, due) -> compareText(List.of("due", rule), "Due by " + rule, due, dues.of(rule)));
    then.overdue()
        .ifPresent(rules -> compareSet(List.of("overdue"), "Overdue", rules, dues.overdue()));
    then.metLate()
        .ifPresent(rules -> compareSet(List.of("met late"), "Met late", rules, dues.metLate()));
    then.tests()
        .forEach(
            (rule, answer) ->
                compareText(List.of("tests", rule), "Test " + rule, answer, steps.test(rule)));
    then.steps()
        .forEach(
            (step, state) ->
                compareText(List.of("steps", step), "Step " + step, state, steps.state(step)));
    then.options()
        .forEach(
            (step, options) ->
                compareSet(
                    List.of("options", step), "Options of " + step, options, steps.options(step)));
    then.seats()
        .forEach(
            (body, seats) ->
                compareSet(List.of("seats", body), "Seats of " + body, seats, steps.seats(body)));
    then.settles()
        .forEach(
            (step, who) ->
                compareText(
                    List.of("settles", step), "Settles " + step, who, steps.resolver(step)));
    then.tells()
        .forEach(
            (step, who) ->
                compareSet(List.of("tells", step), "Told by " + step, who, steps.recipients(step)));
    then.unheld()
        .forEach(
            (post, by) -> compareSet(List.of("unheld", post), "Without " + post, by, unheld(post)));
    then.unseen()
        .forEach(
            (who, steps) ->
                compareSet(List.of("unseen", who), "Unseen by " + who, steps, unseen(who)));
    compareAccess(then);
    then.toDeclare()
        .forEach(
            (who, ids) ->
                compareSet(
                    List.of("to declare", who), "To be declared by " + who, ids, toDeclare(who)));
    meeting(then);
    then.programme()
        .forEach(
            (rule, how) ->
                compareText(
                    List.of("programme", rule), "Programme " + rule, how, formatter.of(rule)));
    then.duties()
        .forEach(
            (duty, how) ->
                compareText(List.of("duties", duty), "Duty " + duty, how, formatter.duty(duty)));
    then.agenda()
        .forEach(
            (body, items) ->
                compareSet(
                    List.of("agenda", body), "Agenda of " + body, items, formatter.agenda(body)));
    ExamplePaperFormatter papers = new ExamplePaperFormatter(run, example);
    then.sees()
        .forEach(
            (paper, who) ->
                compareSet(
                    List.of("sees", paper), "Seen " + paper, who, papers.visibility(paper, who)));
    then.drawn()
        .forEach(
            (paper, from) ->
                compareSet(List.of("drawn", paper), "Drawn " + paper, from, papers.sources(paper)));
    then.entries()
        .forEach(
            (paper, lines) ->
                compareText(
                    List.of(),
                    "Entries " + paper,
                    String.join(", ", lines),
                    papers.entries(paper)));
    then.drafts()
        .ifPresent(expected -> compareSet(List.of("drafts"), "Drafts", expected, papers.drafts()));
    then.sentences().forEach(this::compareMessage);
    return differences;
  }

  private void meeting(ExampleExpectations then) {
    then.quorum()
        .ifPresent(
            q ->
                compareText(
                    List.of("quorum"),
                    "Quorum",
                    q,
                    reply.quorum().map(v -> label(v.state())).orElse("none")));
    then.missing().ifPresent(who -> compareSet(List.of("missing"), "Missing", who, missing()));
    then.vote()
        .ifPresent(
            v ->
                compareText(
                    List.of("vote"),
                    "Vote",
                    v,
                    reply.vote().map(o -> label(o.state())).orElse("none")));
    then.chair().ifPresent(who -> compareSet(List.of("chair"), "Chair", who, chair()));
  }

  private void refused(Optional<Set<String>> expected) {
    Set<String> wanted = expected.orElse(Set.of());
    Set<String> rules = refusingRules(wanted);
    if (!rules.equals(new TreeSet<>(wanted))) {
      now.put(List.of("refused"), List.copyOf(rules));
      String why = reply.refused().stream().map(Reason::message).collect(Collectors.joining(" "));
      differences.add(
          "Expected it to be "
              + (wanted.isEmpty() ? "admitted" : "refused for " + list(wanted))
              + ", but it was "
              + (rules.isEmpty() ? "admitted." : "refused for " + list(rules) + ": " + why));
    }
  }

  static String ruleIdOrKind(Reason reason) {
    return reason
        .rule()
        .map(rule -> rule.id().value())
        .orElseGet(() -> reason.kind().name().toLowerCase(Locale.UK));
  }

  private Set<String> unheld(String post) {
    return run.vacantPosts().stream()
        .filter(vacantAgencyPost -> vacantAgencyPost.post().equals(post))
        .map(VacantAgencyPost::agency)
        .collect(Collectors.toSet());
  }

  private Set<String> marked(String kind) {
    return reply.marks().stream()
        .filter(flag -> label(flag.kind()).equals(kind))
        .flatMap(flag -> flag.rule().stream())
        .collect(Collectors.toSet());
  }

  private static String label(EntryFlag.Kind kind) {
    return label((Enum<?>) kind);
  }

  static String label(Enum<?> word) {
    return word.name().toLowerCase(Locale.UK).replace('_', ' ');
  }

  private void compareAccess(ExampleExpectations then) {
    then.opensFor().stream()
        .filter(who -> !run.hasAccess(who))
        .forEach(who -> addDifference("The case cannot be seen by " + who + "."));
    then.closedTo().stream()
        .filter(run::hasAccess)
        .forEach(who -> addDifference("The case can be seen by " + who + "."));
  }

  /** Records a difference that has no single path. */
  private void addDifference(String text) {
    now.put(List.of(), text);
    differences.add(text);
  }

  private Set<String> toDeclare(String who) {
    return run.visibleTo(who).toDeclare().stream()
        .map(org.candour.domain.pathway.CaseAccessRules.Declaration::id)
        .collect(Collectors.toSet());
  }

  private Set<String> unseen(String who) {
    return run.visibleTo(who).unseen().stream().map(u -> u.step().id()).collect(Collectors.toSet());
  }

  private Set<String> missing() {
    return reply.quorum().map(QuorumVerdict::needs).stream()
        .flatMap(Collection::stream)
        .filter(need -> !need.met())
        .map(QuorumRequirement::label)
        .collect(Collectors.toSet());
  }

  private Set<String> chair() {
    Chair chair =
        reply
            .chair()
            .orElseThrow(() -> new InvalidExampleException("No group meets in this example."));
    Set<String> who = new LinkedHashSet<>(chair.posts());
    chair.agency().ifPresent(who::add);
    if (chair.state() != Chair.State.SET) {
      who.add(label(chair.state()));
    }
    return who;
  }

  private void compareMessage(String text) {
    String all =
        Stream.of(
                reply.refused().stream()
                    .map(r -> r.message() + " " + r.remedy().orElse(""))
                    .collect(Collectors.joining(" ")),
                reply.marks().stream().map(EntryFlag::says).collect(Collectors.joining(" ")),
                reply.quorum().map(QuorumVerdict::message).orElse(""),
                reply.vote().map(v -> v.message()).orElse(""),
                reply.chair().map(Chair::message).orElse(""),
                formatter.messages(),
                dues.messages())
            .collect(Collectors.joining(" "));
    if (!FormerWording.contains(all, text)) {
      now.put(List.of(), text);
      differences.add("Expected the words “" + text + "”, but it said: " + all.strip());
    }
  }

  private void compareText(List<String> at, String what, String expected, String actual) {
    if (!expected.equals(actual)) {
      now.put(at, actual);
      differences.add(what + ": expected “" + expected + "”, but it is “" + actual + "”.");
    }
  }

  private void compareSet(List<String> at, String what, Set<String> expected, Set<String> actual) {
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
