package org.candour.application.reviews.reports;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.common.disclosure.DisclosureGate;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent.RecommendationAnswered;
import org.candour.domain.journal.ActionPlanEvent.Recommended;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.reports.ReportStatus;

/**
 * Brings the action plan into line with a report's own recommendations when it is signed off. The
 * plan has more readers than the report, so one that the name check would stop is adopted by its
 * number alone.
 */
record ReportAdoption(CommandContext context, RequestContext.OpenedCase opened, ReportView report) {
  private static final String NOT_REPEATED =
      ". It is not repeated here, because it may identify someone or quote restricted words.";

  private static final String CORRECTED =
      "Its words were changed in a later version of the report.";
  private static final String REMOVED = "It was removed from a later version of the report.";

  /**
   * A recommendation that an earlier sign-off adopted.
   *
   * @param words what the report said
   * @param shared what the plan was given
   * @param latest its latest wording in the plan
   */
  private record Adopted(String words, String shared, ActionPlan.Recommendation latest) {}

  /** Returns the words that a reference stood for when it was adopted; empty for any other text. */
  static Optional<Value> referredTo(CaseView view, ActionPlan.Recommendation made) {
    return made.fromReport()
        ? referredTo(view.history(), made.review(), made.sequence(), made.text().displayText())
        : Optional.empty();
  }

  private static Optional<Value> referredTo(
      List<JournalEntry> history, String review, long sequence, String text) {
    if (!text.endsWith(NOT_REPEATED)) {
      return Optional.empty();
    }
    List<JournalEntry> before =
        history.stream().filter(entry -> entry.sequence() < sequence).toList();
    List<Value> listed = ReportStatus.of(review, before).recommendations();
    RestrictedWords restricted = RestrictedContent.in(history).words();
    return IntStream.range(0, listed.size())
        .filter(index -> text.startsWith(pointer(index + 1)))
        .mapToObj(listed::get)
        .filter(Value.Text.class::isInstance)
        .<Value>map(words -> new Value.Text(restricted.withholdFrom(words.displayText())))
        .findFirst();
  }

  /** Returns the number under which the last version that was signed off lists a recommendation. */
  static Optional<Integer> signedNumber(CaseView view, ActionPlan.Recommendation made) {
    long signed =
        view.history().stream()
            .filter(
                entry ->
                    entry.event() instanceof ReportEvent.ReportSignedOff signOff
                        && signOff.review().equals(made.review()))
            .mapToLong(JournalEntry::sequence)
            .max()
            .orElse(0);
    List<JournalEntry> before =
        view.history().stream().filter(entry -> entry.sequence() < signed).toList();
    Value words = referredTo(view, made).orElse(made.text()).open();
    int index = ReportStatus.of(made.review(), before).recommendations().indexOf(words);
    return index >= 0 && words instanceof Value.Text ? Optional.of(index + 1) : Optional.empty();
  }

  /** Returns the events that add new recommendations, reword corrected ones and retire the rest. */
  List<JournalEvent> events() {
    List<String> listed =
        report.sections().stream().flatMap(section -> section.recommendations().stream()).toList();
    List<String> wanted =
        listed.stream()
            .filter(text -> !text.equals(Value.Erased.MARKER))
            .filter(SuggestedRecommendations::isSomething)
            .distinct()
            .toList();
    List<Adopted> adopted = standing();
    List<JournalEntry> history = opened.journal().entries();
    Map<Integer, Integer> continued =
        new RecommendationOrigins(
                report.review().review(),
                history,
                RestrictedContent.in(history).words()::withholdFrom)
            .match(adopted.stream().map(Adopted::words).toList(), wanted);
    Set<String> known = otherwiseKnown();
    List<Adopted> removed = new ArrayList<>(adopted);
    long count = recommended().count();
    List<JournalEvent> events = new ArrayList<>();
    for (int index = 0; index < wanted.size(); index++) {
      String text = wanted.get(index);
      Optional<Adopted> earlier = Optional.ofNullable(continued.get(index)).map(adopted::get);
      String reference = reference(listed.indexOf(text) + 1);
      boolean same = earlier.filter(was -> was.words().equals(text)).isPresent();
      if (!same && known.contains(text)) {
        continue;
      }
      earlier.ifPresent(removed::remove);
      if (same && !isRenumbered(earlier.orElseThrow(), reference)) {
        continue;
      }
      Recommended made = adopted(++count, canShare(text) ? text : reference);
      events.add(made);
      earlier.ifPresent(was -> events.add(superseded(was, Optional.of(made.recommendation()))));
    }
    removed.stream()
        .filter(was -> !was.latest().needsNoAction())
        .filter(was -> !wanted.contains(was.latest().text().displayText()))
        .forEach(was -> events.add(superseded(was, Optional.empty())));
    return events;
  }

  private static boolean isRenumbered(Adopted was, String reference) {
    return was.shared().endsWith(NOT_REPEATED) && !was.shared().equals(reference);
  }

  private ActionPlan plan() {
    return opened.assessment().plan();
  }

  private Stream<JournalEntry> recommended() {
    return opened.journal().entries().stream()
        .filter(entry -> entry.event() instanceof Recommended);
  }

  private boolean isFromThisReport(ActionPlan.Recommendation made) {
    return made.fromReport() && made.review().equals(report.review().review());
  }

  /** Returns what the report last said of each. Erased words can be compared with nothing. */
  private List<Adopted> standing() {
    Map<String, Adopted> byLatest = new LinkedHashMap<>();
    for (ActionPlan.Recommendation made : plan().recommendations()) {
      if (isFromThisReport(made)) {
        JournalEntry entry = opened.journal().entries().find(made.sequence()).orElseThrow().entry();
        plan()
            .latestWording(made.recommendation())
            .filter(
                latest -> latest.answer().filter(RecommendationAnswered::comesFromReport).isEmpty())
            .ifPresent(
                latest ->
                    byLatest.put(
                        latest.recommendation(), new Adopted(words(entry), shared(entry), latest)));
      }
    }
    return byLatest.values().stream()
        .filter(was -> !was.words().equals(Value.Erased.MARKER))
        .toList();
  }

  /**
   * Returns what is not to be adopted: actions, and recommendations made elsewhere or withdrawn.
   */
  private Set<String> otherwiseKnown() {
    Set<Long> own =
        plan().recommendations().stream()
            .filter(this::isFromThisReport)
            .map(ActionPlan.Recommendation::sequence)
            .collect(Collectors.toSet());
    return Stream.concat(
            recommended().filter(entry -> !own.contains(entry.sequence())).map(this::words),
            plan().actions().stream().map(action -> action.description().displayText()))
        .collect(Collectors.toSet());
  }

  private static String shared(JournalEntry recommended) {
    return recommended
        .event()
        .answers()
        .getOrDefault(Recommended.TEXT, new Value.NotKnown())
        .displayText();
  }

  /** Returns a recommendation's words as the report would show them. */
  private String words(JournalEntry recommended) {
    List<JournalEntry> history = opened.journal().entries();
    String shared = shared(recommended);
    String review = ((Recommended) recommended.event()).review();
    return referredTo(history, review, recommended.sequence(), shared)
        .map(Value::displayText)
        .orElseGet(() -> RestrictedContent.in(history).words().withholdFrom(shared));
  }

  private static JournalEvent superseded(Adopted was, Optional<String> newWords) {
    Map<String, Value> answers = new HashMap<>();
    answers.put(Recommended.FROM_REPORT, new Value.YesNo(true));
    answers.put(
        RecommendationAnswered.REASON, new Value.Text(newWords.isPresent() ? CORRECTED : REMOVED));
    newWords.ifPresent(id -> answers.put(RecommendationAnswered.REWORDED, new Value.YesNo(true)));
    return new RecommendationAnswered(
        was.latest().recommendation(),
        RecommendationAnswered.Response.SUPERSEDED,
        newWords,
        answers);
  }

  private boolean canShare(String text) {
    return !text.contains(RestrictedWords.MARKER)
        && !new DisclosureGate(context)
            .stops(opened.row(), opened.journal().entries(), Recommended.TEXT, text);
  }

  private String reference(int position) {
    return pointer(position) + report.template().nameInSentence() + NOT_REPEATED;
  }

  private static String pointer(int position) {
    return "See recommendation " + position + " in the ";
  }

  private Recommended adopted(long number, String text) {
    return new Recommended(
        "recommendation-" + number,
        report.review().review(),
        Optional.empty(),
        Map.of(
            Recommended.TEXT,
            new Value.Text(text),
            Recommended.FROM_REPORT,
            new Value.YesNo(true)));
  }
}
