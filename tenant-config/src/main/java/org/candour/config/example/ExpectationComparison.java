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
import java.util.function.Function;
import java.util.function.UnaryOperator;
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
    compareSets("marked", "Marked ", then.marks(), this::marked);
    compareTexts("due", "Due by ", then.deadlines().due(), dues::of);
    then.deadlines()
        .overdue()
        .ifPresent(rules -> compareSet(List.of("overdue"), "Overdue", rules, dues.overdue()));
    then.deadlines()
        .metLate()
        .ifPresent(rules -> compareSet(List.of("met late"), "Met late", rules, dues.metLate()));
    compareTexts("tests", "Test ", then.progress().tests(), steps::test);
    compareTexts(
        "steps",
        "Step ",
        then.progress().steps(),
        step -> steps.state(step, then.progress().steps().getOrDefault(step, "")));
    compareSets("options", "Options of ", then.progress().options(), steps::options);
    compareSets("seats", "Seats of ", then.people().seats(), steps::seats);
    compareTexts("settles", "Settles ", then.people().settles(), steps::resolver);
    compareSets("tells", "Told by ", then.people().tells(), steps::recipients);
    compareSets("unheld", "Without ", then.people().unheld(), this::unheld);
    compareSets("unseen", "Unseen by ", then.access().unseen(), this::unseen);
    compareAccess(then);
    compareSets("to declare", "To be declared by ", then.access().toDeclare(), this::toDeclare);
    meeting(then);
    compareTexts("programme", "Programme ", then.schedule().programme(), formatter::of);
    compareTexts("duties", "Duty ", then.schedule().duties(), formatter::duty);
    compareSets("agenda", "Agenda of ", then.schedule().agenda(), formatter::agenda);
    comparePapers(then.papers());
    then.sentences().forEach(this::compareMessage);
    return differences;
  }

  private void comparePapers(ExampleExpectations.Papers expected) {
    ExamplePaperFormatter papers = new ExamplePaperFormatter(run, example);
    expected
        .sees()
        .forEach(
            (paper, readers) ->
                compareSet(
                    List.of("sees", paper),
                    "Seen " + paper,
                    readers,
                    papers.visibility(paper, readers)));
    compareSets("drawn", "Drawn ", expected.drawn(), papers::sources);
    expected
        .entries()
        .forEach(
            (paper, lines) ->
                compareText(
                    List.of(),
                    "Entries " + paper,
                    String.join(", ", lines),
                    papers.entries(paper)));
    expected
        .drafts()
        .ifPresent(drafts -> compareSet(List.of("drafts"), "Drafts", drafts, papers.drafts()));
  }

  private void compareTexts(
      String key, String prefix, Map<String, String> expected, UnaryOperator<String> actual) {
    expected.forEach(
        (id, text) -> compareText(List.of(key, id), prefix + id, text, actual.apply(id)));
  }

  private void compareSets(
      String key,
      String prefix,
      Map<String, Set<String>> expected,
      Function<String, Set<String>> actual) {
    expected.forEach(
        (id, values) -> compareSet(List.of(key, id), prefix + id, values, actual.apply(id)));
  }

  private void meeting(ExampleExpectations then) {
    then.meeting()
        .quorum()
        .ifPresent(
            q ->
                compareText(
                    List.of("quorum"),
                    "Quorum",
                    q,
                    reply.quorum().map(v -> label(v.state())).orElse("none")));
    then.meeting()
        .missing()
        .ifPresent(expected -> compareSet(List.of("missing"), "Missing", expected, missing()));
    then.meeting()
        .vote()
        .ifPresent(
            v ->
                compareText(
                    List.of("vote"),
                    "Vote",
                    v,
                    reply.vote().map(o -> label(o.state())).orElse("none")));
    then.meeting()
        .chair()
        .ifPresent(expected -> compareSet(List.of("chair"), "Chair", expected, chair()));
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
    then.access().opensFor().stream()
        .filter(person -> !run.hasAccess(person))
        .forEach(person -> addDifference("The case cannot be seen by " + person + "."));
    then.access().closedTo().stream()
        .filter(run::hasAccess)
        .forEach(person -> addDifference("The case can be seen by " + person + "."));
  }

  /** Records a difference that has no single path. */
  private void addDifference(String text) {
    now.put(List.of(), text);
    differences.add(text);
  }

  private Set<String> toDeclare(String person) {
    return run.visibleTo(person).toDeclare().stream()
        .map(org.candour.domain.pathway.CaseAccessRules.Declaration::id)
        .collect(Collectors.toSet());
  }

  private Set<String> unseen(String person) {
    return run.visibleTo(person).hiddenSteps().stream()
        .map(u -> u.step().id())
        .collect(Collectors.toSet());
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
    Set<String> chairs = new LinkedHashSet<>(chair.posts());
    chair.agency().ifPresent(chairs::add);
    chair.seat().ifPresent(seat -> chairs.add(seat.id()));
    if (chair.state() != Chair.State.SET) {
      chairs.add(label(chair.state()));
    }
    return chairs;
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

  private void compareText(List<String> at, String subject, String expected, String actual) {
    if (!expected.equals(actual)) {
      now.put(at, actual);
      differences.add(subject + ": expected “" + expected + "”, but it is “" + actual + "”.");
    }
  }

  private void compareSet(
      List<String> at, String subject, Set<String> expected, Set<String> actual) {
    Set<String> wanted = expected.equals(NONE) && actual.isEmpty() ? Set.of() : expected;
    if (!wanted.equals(actual)) {
      now.put(at, actual.isEmpty() ? "none" : List.copyOf(new TreeSet<>(actual)));
      differences.add(
          subject + ": expected " + list(expected) + ", but it is " + list(actual) + ".");
    }
  }

  private static String list(Collection<String> all) {
    return all.isEmpty() ? "none" : new TreeSet<>(all).toString();
  }
}
