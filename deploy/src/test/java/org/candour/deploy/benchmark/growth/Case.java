package org.candour.deploy.benchmark.growth;

import java.util.ArrayList;
import java.util.List;
import org.candour.deploy.benchmark.growth.Partnership.Organisation;

/**
 * A generated case, and the work in it that several inputs need.
 *
 * @param name the name of its subject
 */
record Case(Partnership partnership, String reference, String name) {
  static final String REVIEW = "/reviews/review-1";
  static final String REPORT = REVIEW + "/report";
  static final String RETURNS = REVIEW + "/steps/agency-information";

  /** Returns the path of something in the case. */
  String path(String below) {
    return "/cases/" + reference + below;
  }

  Answer page(String below) {
    return partnership.unit().page(path(below));
  }

  Answer get(String below) {
    return partnership.unit().get(path(below));
  }

  Answer post(String below, String json) {
    return partnership.unit().post(path(below), json);
  }

  Case begin() {
    String step = "{'do': 'do-step', 'review': 'review-1', 'step': %s}";
    post("/entries", step.formatted("'threshold-agreement', 'answer': 'strategy-meeting'"));
    post("/entries", step.formatted("'begin'"));
    return this;
  }

  void requestReturns(List<Organisation> organisations) {
    post(
        RETURNS + "/requests",
        "{'do': 'request-returns', 'agencies': %s, 'contacts': %s}"
            .formatted(
                Json.strings(organisations.stream().map(Organisation::id).toList()),
                Json.array(
                    organisations,
                    asked ->
                        "{'agency': '%s', 'person': '%s'}"
                            .formatted(asked.id(), asked.contact().id()))));
  }

  /** Sends a return whose chronology has a row of about 36 words for each of these words. */
  void sendReturn(Organisation from, List<String> events) {
    Words words = partnership.words();
    String rows =
        Json.array(
            events,
            event ->
                "{'day': '%s', 'source': 'Case file', 'event': '%s', 'meaning': '%s', 'subject-seen': true}"
                    .formatted(
                        partnership.day(-words.between(3, 1_900)),
                        words.about(event),
                        words.prose(1)));
    from.contact()
        .post(
            path(RETURNS + "/returns/" + from.id()),
            "{'do': 'send-return', 'answer': 'return', 'answers': {'what-is-known': '%s', 'chronology': %s}}"
                .formatted(words.about(from.word()), rows));
  }

  /** Has these organisations send equal shares of a chronology, and returns its words. */
  List<String> addChronology(List<Organisation> organisations, int rows) {
    requestReturns(organisations);
    List<String> all = new ArrayList<>();
    for (Organisation organisation : organisations) {
      List<String> events = partnership.words().unique(rows / organisations.size());
      sendReturn(organisation, events);
      all.addAll(events);
    }
    return all;
  }

  /** Saves a note for all of the case's readers, and checks that it was kept. */
  void shareNote() {
    String word = partnership.words().unique();
    post("/shared-notes", "{'text': '%s'}".formatted(partnership.words().about(word))).holds(word);
  }

  /** Puts a question to organisations, and checks that it was kept. */
  void ask(List<Organisation> organisations) {
    String word = partnership.words().unique();
    post(
            "/questions",
            "{'agencies': %s, 'text': '%s', 'dueOn': '%s'}"
                .formatted(
                    Json.strings(organisations.stream().map(Organisation::id).toList()),
                    partnership.words().about(word),
                    partnership.day(7)))
        .holds(word);
  }

  /** Agrees a recommendation with an action for each of these words. */
  void agreeActions(List<String> actions) {
    Words words = partnership.words();
    post(
        "/entries",
        "{'do': 'agree-actions', 'review': 'review-1', 'recommends': '%s', 'actions': %s}"
            .formatted(
                words.prose(2),
                Json.array(
                    actions,
                    action ->
                        "{'what': '%s', 'measure': '%s', 'agency': 'tvp', 'by': '%s'}"
                            .formatted(words.about(action), words.prose(1), partnership.day(30)))));
  }
}
