package org.candour.deploy.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.deploy.api.ServedOpenApiSchemas;
import org.candour.deploy.launch.TestClock;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The team's desk, over HTTP")
class DeskApiIT extends AbstractHttpTestCase {
  private static final String EMAIL =
      """
      From: DS Lind <lind@police.example>\r
      Date: Mon, 4 Jan 2027 09:30:00 +0000\r
      Subject: Bail\r
      Content-Type: multipart/mixed; boundary=x\r
      \r
      --x\r
      Content-Type: text/plain\r
      \r
      Bail was extended.\r
      --x\r
      Content-Type: text/plain\r
      Content-Disposition: attachment; filename=Conditions.txt\r
      \r
      He must stay away.\r
      --x--\r
      """;

  private final ServedOpenApiSchemas schemas = ServedOpenApiSchemas.at(baseUrl().resolve("/api"));
  private final RawHttpUser grace = businessUnit();
  private final RawHttpUser martin = as("martin-ellery");
  private final RawHttpUser scrutineer = as("imran-qureshi");

  @Test
  void a_new_lead_has_the_cases_tasks_and_the_team_still_lists_them() {
    String aCase = child(grace, "Tamsin Orrery");
    String change = "{'person': 'martin-ellery', 'replaces': 'grace-adeyemi'}";

    JsonNode lead = valid("CaseLead", done(martin, aCase + "/lead", change));

    assertThat(lead.at("/lead/person").asText()).isEqualTo("martin-ellery");
    assertThat(rows(martin, "/home/mine?", "HomeTasks", "rows", aCase)).isNotEmpty();
    assertThat(rows(grace, "/home/team?", "HomeTasks", "rows", aCase))
        .isNotEmpty()
        .allMatch(row -> row.at("/officer/person").asText().equals("martin-ellery"));
    RawHttpResponse tooLate = grace.api("POST", aCase + "/lead", "{'person': 'grace-adeyemi'}");
    assertThat(tooLate.status()).isEqualTo(422);
    assertThat(tooLate.body()).contains("Martin Ellery is now the lead officer");
    assertThat(scrutineer.api("POST", aCase + "/lead", change).status()).isEqualTo(403);
    assertThat(scrutineer.api("GET", MK + "/home/team", "").status()).isEqualTo(404);
  }

  @Test
  void a_call_is_logged_and_its_promise_moves_no_deadline() {
    String aCase = caseWithAnAction();
    JsonNode before = owed(aCase);
    String tasks = "'tasks': [" + before.path("id") + "]";
    LocalDate promised = TestClock.today().plusDays(30);

    JsonNode reminded =
        valid("ChaseReceipt", done(grace, MK + "/waiting/reminders", "{" + tasks + "}"));
    String call = "{%s, 'text': 'She is on leave.', 'promised': '%s'}".formatted(tasks, promised);
    valid("ChaseReceipt", done(grace, MK + "/waiting/calls", call));

    JsonNode after = owed(aCase);
    assertThat(reminded.path("chased").asInt()).isOne();
    assertThat(after.at("/lastChase/promised").asText()).isEqualTo(promised.toString());
    assertThat(after.path("due")).isEqualTo(before.path("due"));
    assertThat(martin.api("GET", aCase + "/log", "").body()).contains("She is on leave.");
    assertThat(scrutineer.api("GET", MK + "/waiting", "").status()).isEqualTo(404);
  }

  @Test
  void a_saved_email_is_the_units_and_only_its_attachment_joins_the_papers() {
    String aCase = child(grace, "Ottoline Fenwick");
    JsonNode held =
        valid(
            "LogUpload",
            grace.withToken(
                "POST /api" + aCase + "/log/emails?name=Bail.eml",
                "\nContent-Type: application/octet-stream",
                EMAIL));
    String added =
        ("{'kind': 'email', 'upload': %s, 'pin': true,"
                + " 'toDo': {'what': 'Ring DS Lind', 'person': 'martin-ellery', 'due': '%s'}}")
            .formatted(held.path("upload"), TestClock.today().plusDays(1));

    JsonNode entry = valid("Log", done(grace, aCase + "/log", added)).path("pinned");
    String toDo = "{'place': " + entry.at("/toDo/place") + "}";
    JsonNode closed = valid("Log", done(martin, aCase + "/log/done", toDo));
    String attachment = "{'file': " + entry.at("/email/attachments/0/file") + "}";
    JsonNode paper = valid("AttachedFile", done(grace, aCase + "/log/papers", attachment));
    String choice = "{'place': " + paper.path("place") + ", 'included': false}";
    JsonNode packs = valid("PackFiles", done(grace, aCase + "/pack-files", choice));

    assertThat(entry.path("with").asText()).contains("DS Lind");
    assertThat(entry.path("on").asText()).isEqualTo("2027-01-04");
    assertThat(entry.at("/email/text").asText()).contains("Bail was extended.");
    assertThat(closed.at("/entries/0/toDo/done").asBoolean()).isTrue();
    assertThat(packs.path("leftOut")).containsExactly(paper.path("file"));
    assertThat(grace.api("GET", aCase + "/files", "").json().findValuesAsText("name"))
        .containsExactly("Conditions.txt");
    String original = aCase + "/log/files/" + entry.at("/email/original/file").asText();
    assertThat(martin.api("GET", original, "").body()).contains("Bail was extended.");
    assertThat(scrutineer.api("GET", original, "").status()).isEqualTo(404);
  }

  @Test
  void a_call_about_two_cases_has_a_box_for_each_and_is_one_request_each_in_the_api() {
    String one = caseWithAnAction();
    String other = caseWithAnAction();
    String first = owed(one).path("id").asText();
    String second = owed(other).path("id").asText();
    String form = page(MK) + "/waiting/call?task=" + first + "&task=" + second;
    String both = "{'tasks': ['%s', '%s'], 'text': 'Both.'}".formatted(first, second);

    assertThat(grace.api("POST", MK + "/waiting/calls", both).body())
        .contains("more than one case");
    assertPage(200, grace.get(form));
    RawHttpResponse half = grace.post(form, "tasks", first, "tasks", second, "said-1", "Tarn.");
    assertSays(422, "Enter what was said", half);
    assertThat(half.body()).contains("Tarn.");
    RawHttpResponse whole =
        grace.post(form, "tasks", first, "tasks", second, "said-1", "Tarn.", "said-2", "Fell.");

    assertThat(whole.status()).isEqualTo(303);
    assertThat(grace.api("GET", one + "/log", "").body()).contains("Tarn.").doesNotContain("Fell.");
    assertThat(grace.api("GET", other + "/log", "").body())
        .contains("Fell.")
        .doesNotContain("Tarn.");
  }

  @Test
  void every_task_on_waiting_for_others_links_to_a_page() {
    String html = grace.get(page(MK) + "/waiting?due=all").body();
    List<String> links = Jsoup.parse(html).select("main td .cd-sub a").eachAttr("href");

    assertThat(links)
        .anyMatch(link -> link.contains("/returns/"))
        .allSatisfy(
            link ->
                assertThat(grace.get(link.replaceFirst("#.*", "")).status())
                    .as(link)
                    .isLessThan(400));
  }

  @Test
  void a_to_do_is_changed_from_the_log_or_the_api_and_outlasts_its_call() {
    String aCase = child(grace, "Perpetua Lark");
    String log = page(aCase) + "/log";
    LocalDate due = TestClock.today().plusDays(2);
    String call =
        "{'kind': 'call', 'with': 'Asha', 'text': 'Rang.', 'toDo': {'what': 'Ring back', 'due': '%s'}}";
    JsonNode entry =
        done(grace, aCase + "/log", call.formatted(TestClock.today())).json().at("/entries/0");
    String form = html(grace.get(log)).select("a:contains(Change person or date)").attr("href");
    Document shown = html(grace.get(form));

    String move = "{'place': %s, 'due': '%s'}".formatted(entry.at("/toDo/place"), due);
    valid("Log", done(martin, aCase + "/log/to-do", move));
    assertSays(
        422,
        "Select someone in the business unit",
        submit(grace, form, shown, "to-do-owner", "imran-qureshi"));
    assertThat(submit(grace, form, shown, "to-do-owner", "martin-ellery").status()).isEqualTo(303);

    JsonNode toDo = grace.api("GET", aCase + "/log", "").json().at("/entries/0/toDo");
    assertThat(toDo.path("person").asText()).isEqualTo("martin-ellery");
    assertThat(toDo.path("due").asText()).as("a colleague’s change").isEqualTo(due.toString());
    assertThat(scrutineer.get(form).body()).doesNotContain("Ring back");
    assertThat(scrutineer.api("POST", aCase + "/log/to-do", move).status()).isEqualTo(403);

    String withdraw = page(aCase) + "/history/" + entry.path("place") + "/correct";
    Document check = html(grace.get(withdraw + "?field=withdrawn"));
    assertThat(check.text()).contains("The to-do “Ring back” will stay in the log");
    assertThat(submit(grace, withdraw, check, "stage", "send").status()).isEqualTo(303);
    assertThat(html(grace.get(log)).select(".cd-rows--log").text())
        .contains("To-do from a withdrawn entry", "Ring back", "Mark as done")
        .doesNotContain("Asha", "Pin");
  }

  @Test
  void a_call_can_be_dated_yesterday_but_not_tomorrow() {
    String aCase = caseWithAnAction();
    String task = owed(aCase).path("id").asText();
    String form = page(MK) + "/waiting/call?task=" + task;
    LocalDate today = TestClock.today();
    Document shown = html(grace.get(form));
    assertThat(shown.select("[name=log-day-day]").val()).isEqualTo("" + today.getDayOfMonth());

    RawHttpResponse early =
        submit(
            grace,
            form,
            shown,
            "said-1",
            "Tarn.",
            "log-day-day",
            "1",
            "log-day-year",
            "" + (today.getYear() + 1));
    assertSays(422, "The date must be today or in the past", early);
    assertThat(early.body()).contains("Tarn.");
    String call = "{'tasks': ['%s'], 'text': 'Fell.', 'on': '%s', 'promised': '%s'}";
    done(grace, MK + "/waiting/calls", call.formatted(task, today.minusDays(1), today));

    JsonNode entry = grace.api("GET", aCase + "/log", "").json().at("/entries/0");
    assertThat(entry.path("on").asText()).isEqualTo(today.minusDays(1).toString());
    assertThat(
            grace
                .get(page(aCase) + "/history/" + entry.path("place") + "/correct?field=withdrawn")
                .body())
        .contains("will be withdrawn with the call");
  }

  @Test
  void a_shared_note_names_who_corrected_it_as_the_log_does() {
    String aCase = child(grace, "Ines Thackeray");
    JsonNode note =
        done(grace, aCase + "/shared-notes", "{'text': 'Monday.'}").json().at("/notes/0");
    String form = page(aCase) + "/history/" + note.path("place") + "/correct";
    Document shown = html(martin.get(form + "?field=note-text"));
    assertThat(note.has("corrections")).isFalse();

    assertThat(submit(martin, form, shown, "value-note-text", "Tuesday.", "stage", "send").status())
        .isEqualTo(303);

    JsonNode corrections =
        valid("SharedNotes", grace.api("GET", aCase + "/shared-notes", ""))
            .at("/notes/0/corrections");
    assertThat(corrections.findValuesAsText("by")).containsExactly("Martin Ellery");
    assertThat(corrections)
        .isEqualTo(grace.api("GET", aCase + "/log", "").json().at("/entries/0/corrections"));
  }

  private static Document html(RawHttpResponse page) {
    return Jsoup.parse(page.body());
  }

  /** Posts the page's form as it was shown, apart from these names and values. */
  private static RawHttpResponse submit(
      RawHttpUser user, String address, Document shown, String... changed) {
    Map<String, String> fields = new LinkedHashMap<>();
    shown
        .select("main form")
        .forms()
        .get(0)
        .formData()
        .forEach(field -> fields.put(field.key(), field.value()));
    fields.remove("csrf");
    for (int index = 0; index < changed.length; index += 2) {
      fields.put(changed[index], changed[index + 1]);
    }
    return user.post(
        address,
        fields.entrySet().stream()
            .flatMap(field -> Stream.of(field.getKey(), field.getValue()))
            .toArray(String[]::new));
  }

  private String caseWithAnAction() {
    String aCase = created(grace, MK + "/cases", referral("Injured."));
    String entry =
        "{'do': 'agree-actions', 'review': 'review-1', 'actions': [{'measure': 'An audit.',"
            + " 'what': 'Ring back.', 'agency': 'tvp', 'by': '%s'}]}";
    enter(grace, aCase, entry.formatted(TestClock.today().plusDays(3)));
    return aCase;
  }

  private JsonNode owed(String aCase) {
    return rows(grace, "/waiting?due=all&", "WaitingTasks", "tasks", aCase).get(0);
  }

  /** Returns one case's rows from every page of a list. */
  private List<JsonNode> rows(
      RawHttpUser user, String list, String schema, String field, String aCase) {
    List<JsonNode> rows = new ArrayList<>();
    for (int page = 1, pages = 1; page <= pages; page++) {
      JsonNode body = valid(schema, user.api("GET", MK + list + "page=" + page, ""));
      body.path(field).forEach(rows::add);
      pages = body.path("pages").asInt();
    }
    rows.removeIf(row -> !row.path("reference").asText().equals(last(aCase)));
    return rows;
  }

  private JsonNode valid(String schema, RawHttpResponse answer) {
    assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    assertThat(schemas.validate(schema, answer.json())).isEmpty();
    return answer.json();
  }
}
