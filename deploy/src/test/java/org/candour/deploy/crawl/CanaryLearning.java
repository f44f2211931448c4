package org.candour.deploy.crawl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.crawl.Role.UNIT;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.candour.deploy.launch.DatabaseClient;
import org.candour.engine.learning.Course;

/** Stores a finding, a learning event, a bulletin and the participants of a course. */
record CanaryLearning(CanaryCase subject) {
  private static final String BULLETIN_STEP = "learning-bulletin";

  /** Only the respondent's agency is invited to the event. */
  void findingAndEvent() {
    String finding =
        onCase(
                subject.caseUrl(),
                "'record-finding', 'text': '$FINDING %s', 'themes': ['neglect'], 'matchReason': '$SHARING_REASON'",
                subject.caseUrl().replaceAll(".*/", ""))
            .at("/reviews/0/items/0/item/id")
            .asText();
    onCase(
        subject.caseUrl(),
        "'classify-finding', 'finding': '%s', 'text': '$FINDING %s again', 'themes': ['neglect'], 'matchReason': '$SHARING_REASON'",
        finding,
        subject.caseUrl().replaceAll(".*/", ""));
    for (String agency : subject.ids("agency of " + Role.RESPONDENT).stream().limit(1).toList()) {
      String id =
          onCase(
                  subject.caseUrl(),
                  "'arrange-learning-event', 'title': '$LEARNING_EVENT', 'venue': '$LEARNING_EVENT', 'startsAt': '%s', 'agencies': ['%s'], 'matchReason': 'They are invented.'",
                  CanaryCase.day(0),
                  agency)
              .at("/reviews/0/shared/0/id")
              .asText();
      subject.remember("learningItem", id);
      String event = subject.api() + "/learning/shared/" + id;
      subject.post(
          UNIT,
          event,
          "{'do': 'name-attendee', 'agency': '%s', 'name': '$ATTENDEE', 'role': 'manager'}",
          agency);
      onCase(
          subject.caseUrl(),
          "'record-event-attendance', 'event': '%s', 'attended': ['%s']",
          id,
          agency);
      subject.post(
          UNIT,
          event,
          "{'do': 'confirm-shared', 'agency': '%s', 'on': '%s', 'briefed': '$BRIEFING'}",
          agency,
          CanaryCase.day(0));
    }
  }

  void course() {
    String reference =
        subject.openMatter(
            "multi-agency-course",
            "{'answers': {'title': 'A course', 'course-held-on': '%s'}}",
            CanaryCase.day(-1));
    subject.remember("matter", reference);
    onCase(
        subject.api() + "/cases/" + reference,
        "'add-participants', 'list': '$PARTICIPANT, participant@example.org'");
    String importPath = "/cases/" + reference + "/reviews/review-1/participants/import";
    subject.remember(
        "URL for GET /p/{partnership}/cases/{reference}/reviews/{review}/participants/import",
        "/p/" + subject.id("partnership") + importPath);
    String list = "Name,Email\n" + subject.text(Canary.PARTICIPANT) + ",imported@example.org";
    subject.post(
        UNIT,
        subject.api() + importPath,
        "{'file': '%s', 'save': true}",
        Base64.getEncoder().encodeToString(list.getBytes(StandardCharsets.UTF_8)));
  }

  /** Gives the newest course five replies. They are inserted, because links are only emailed. */
  void surveyComment(DatabaseClient database) {
    String insert =
        "insert into candour.%s select partnership, id, 'review-1', 'PARTICIPANTS', %s"
            + " from candour.review_case where partnership = '%s' and kind = 'multi-agency-course'"
            + " order by id desc limit 1;";
    String partnership = subject.id("partnership");
    StringBuilder statements = new StringBuilder();
    for (int recipient = 1; recipient <= Course.MIN_REPLIES; recipient++) {
      statements.append(String.format(insert, "survey_reply", recipient, partnership));
    }
    String comment = "'comment', 'example', '" + subject.text(Canary.SURVEY_COMMENT) + "'";
    statements.append(String.format(insert, "survey_answer", comment, partnership));
    assertThat(database.query(statements + "select row_count()")).isEqualTo("1");
  }

  /** The decider sits on the group that sends it. It must not reach the public page. */
  void bulletin() {
    subject.attach(
        UNIT, subject.caseUrl(), "review=review-1&step=" + BULLETIN_STEP, Canary.BULLETIN_FILE);
    JsonNode file =
        subject
            .get(UNIT, subject.caseUrl() + "/publication")
            .at("/releases/1/files")
            .valueStream()
            .reduce((first, last) -> last)
            .orElseThrow()
            .path("place");
    CanaryRelease release = new CanaryRelease(subject, BULLETIN_STEP, 1);
    release.prepare(Canary.BULLETIN, ", 'files': [{'place': " + file + "}]");
    subject.remember(
        "learningItem", release.publish(Role.DECIDER, "").at("/published/id").asText());
  }

  private JsonNode onCase(String caseUrl, String command, Object... values) {
    return subject.post(
        UNIT, caseUrl + "/learning", "{'review': 'review-1', 'do': " + command + "}", values);
  }
}
