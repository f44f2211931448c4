package org.candour.deploy.released;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.candour.api.common.json.ApiVersionFallbacks;

/**
 * Requests that release 1.0.0 accepted on a strict installation, sent to its data. Each is first
 * sent as the next version, to show that it does lack something which that version requires.
 */
final class Version1Requests {
  private static final String MK = "/api/partnerships/mk-together";
  private static final String UNIT = "grace-adeyemi";
  private static final String REVIEW = "review-1";
  private static final String OWN = Release.VERSION_1_0.apiVersion();
  private static final String NEXT = Release.JANUARY_1.apiVersion();

  private final ReleasedService service;
  private final SoftAssertions softly = new SoftAssertions();

  Version1Requests(ReleasedService service) {
    this.service = service;
  }

  void verify() throws IOException, InterruptedException {
    listsEveryNoticeThatHasADeadline();
    listsNoReferralForRetention();
    sendsAnOutcomeWithoutAReport();
    submitsAReportWithUncheckedText();
    withdrawsAnOverdueAction();
    pastesAnAttendanceList();
    importsAPublishedReview();
    softly.assertAll();
  }

  private void listsEveryNoticeThatHasADeadline() throws IOException, InterruptedException {
    String path = MK + "/cases/MK-2026-0009/tasks";
    JsonNode own = read(path, OWN);
    softly
        .assertThat(own.path("yours").findValuesAsText("step"))
        .contains("outcome-to-review-group", "log-copied", "communications-and-legal");
    softly.assertThat(own.path("queued").findValuesAsText("step")).doesNotContain("log-copied");
    softly
        .assertThat(read(path, NEXT).path("queued").findValuesAsText("step"))
        .contains("log-copied");
  }

  private void listsNoReferralForRetention() throws IOException, InterruptedException {
    softly
        .assertThat(read(MK + "/retention", NEXT).findValuesAsText("referral"))
        .contains("R-E59G-R0QG");
    softly.assertThat(read(MK + "/retention", OWN).findValuesAsText("referral")).isEmpty();
  }

  private void sendsAnOutcomeWithoutAReport() throws IOException, InterruptedException {
    String record = MK + "/cases/MK-2026-0012";
    assertStatus(200, record(UNIT, record, withdrawal(15), OWN));
    Map<String, String> step =
        Map.of("do", "do-step", "review", REVIEW, "step", "national-panel-outcome");
    assertRefused("has not been signed off", record(UNIT, record, step, NEXT));
    assertStatus(200, record(UNIT, record, step, OWN));
  }

  private void submitsAReportWithUncheckedText() throws IOException, InterruptedException {
    String report = "/api/partnerships/kent/cases/KE-2026-0003/reviews/review-1/report";
    Map<String, String> submit = Map.of("do", "submit-report", "chair", "amara-cole");
    assertRefused("is still true", record("diane-whitlock", report, submit, NEXT));
    assertStatus(200, record("diane-whitlock", report, submit, OWN));
  }

  private void withdrawsAnOverdueAction() throws IOException, InterruptedException {
    String record = MK + "/cases/MK-2026-0002";
    assertRefused("is overdue", record(UNIT, record, withdrawal(37), NEXT));
    assertStatus(200, record(UNIT, record, withdrawal(37), OWN));
  }

  private void pastesAnAttendanceList() throws IOException, InterruptedException {
    String path = MK + "/cases/COURSE-2026-0001/learning";
    String list = "Name,Email,Attendance\nAda Finch,ada@example.org,Present";
    Map<String, String> add = Map.of("do", "add-participants", "review", REVIEW, "list", list);
    assertRefused("Present", service.send(UNIT, path, add, ApiVersionFallbacks.HEADER, NEXT));
    assertStatus(200, service.send(UNIT, path, add));
  }

  private void importsAPublishedReview() throws IOException, InterruptedException {
    String path = MK + "/history/import/reviews";
    byte[] file = "Ref,Type,Referred,Status\nOLD 77,Rapid,15/1/2024,Published".getBytes(UTF_8);
    Map<String, String> type =
        Map.of("column", "type", "text", "Rapid", "value", "child-rapid-review");
    Map<String, ?> save =
        Map.of(
            "file",
            Base64.getEncoder().encodeToString(file),
            "values",
            List.of(type),
            "save",
            true);
    JsonNode next =
        ReleasedService.json(service.send(UNIT, path, save, ApiVersionFallbacks.HEADER, NEXT));
    softly.assertThat(next.path("saved").asBoolean(true)).as(next.toString()).isFalse();
    JsonNode own = service.post(UNIT, path, save);
    softly.assertThat(own.path("saved").asBoolean()).as(own.toString()).isTrue();
  }

  private static Map<String, ?> withdrawal(int place) {
    return Map.of("do", "correct", "place", place, "field", "withdrawn", "why", "A mistake.");
  }

  private JsonNode read(String path, String version) throws IOException, InterruptedException {
    HttpResponse<byte[]> response = service.get(UNIT, path, ApiVersionFallbacks.HEADER, version);
    assertStatus(200, response);
    return ReleasedService.json(response);
  }

  private HttpResponse<byte[]> record(
      String person, String resource, Map<String, ?> entry, String version)
      throws IOException, InterruptedException {
    String tag = service.get(person, resource).headers().firstValue("ETag").orElseThrow();
    return service.send(
        person, resource + "/entries", entry, ApiVersionFallbacks.HEADER, version, "If-Match", tag);
  }

  private void assertRefused(String text, HttpResponse<byte[]> response) {
    assertStatus(422, response);
    softly.assertThat(new String(response.body(), UTF_8)).contains(text);
  }

  private void assertStatus(int status, HttpResponse<byte[]> response) {
    softly
        .assertThat(response.statusCode())
        .as(() -> response.uri() + ": " + new String(response.body(), UTF_8))
        .isEqualTo(status);
  }
}
