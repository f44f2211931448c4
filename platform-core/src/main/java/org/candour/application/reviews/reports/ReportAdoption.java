package org.candour.application.reviews.reports;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.common.disclosure.DisclosureGate;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent.Recommended;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.reports.ReportStatus;

/**
 * Adds a report's own recommendations to the action plan when it is signed off. The plan has more
 * readers than the report, so one that the name check would stop is adopted by its number alone.
 */
record ReportAdoption(CommandContext context, RequestContext.OpenedCase opened, ReportView report) {
  private static final String NOT_REPEATED =
      ". It is not repeated here, because it may identify someone or quote restricted words.";

  /** Returns the words that a reference stood for when it was adopted; empty for any other text. */
  static Optional<Value> referredTo(CaseView view, ActionPlan.Recommendation made) {
    String text = made.text().displayText();
    if (!made.fromReport() || !text.endsWith(NOT_REPEATED)) {
      return Optional.empty();
    }
    List<JournalEntry> before =
        view.history().stream().filter(entry -> entry.sequence() < made.sequence()).toList();
    List<Value> listed = ReportStatus.of(made.review(), before).recommendations();
    RestrictedWords restricted = RestrictedContent.in(view.history()).words();
    return IntStream.range(0, listed.size())
        .filter(index -> text.startsWith(pointer(index + 1)))
        .mapToObj(listed::get)
        .filter(Value.Text.class::isInstance)
        .<Value>map(words -> new Value.Text(restricted.withholdFrom(words.displayText())))
        .findFirst();
  }

  /** Returns an event for each recommendation that the plan has never had in the same words. */
  List<JournalEvent> events() {
    List<Recommended> earlier =
        opened.journal().entries().stream()
            .map(JournalEntry::event)
            .filter(Recommended.class::isInstance)
            .map(Recommended.class::cast)
            .toList();
    Set<String> known = new HashSet<>();
    earlier.stream()
        .flatMap(made -> Stream.ofNullable(made.answers().get(Recommended.TEXT)))
        .forEach(text -> known.add(text.displayText()));
    opened
        .assessment()
        .plan()
        .actions()
        .forEach(action -> known.add(action.description().displayText()));

    List<String> listed =
        report.sections().stream().flatMap(section -> section.recommendations().stream()).toList();
    List<JournalEvent> events = new ArrayList<>();
    for (int index = 0; index < listed.size(); index++) {
      String text = listed.get(index);
      if (text.equals(Value.Erased.MARKER)
          || !SuggestedRecommendations.isSomething(text)
          || known.contains(text)) {
        continue;
      }
      String shared = canShare(text) ? text : reference(index + 1);
      if (known.add(shared)) {
        events.add(adopted(earlier.size() + events.size() + 1, shared));
      }
    }
    return events;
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

  private Recommended adopted(int number, String text) {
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
