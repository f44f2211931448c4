package org.candour.web.cases.referral;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Values.date;
import static org.candour.deploy.fixture.Values.textFile;
import static org.candour.deploy.fixture.Values.words;
import static org.candour.web.cases.referral.ReferralDesk.html;

import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.crypto.Secret;
import org.candour.application.common.store.notes.FormDraftRow;
import org.candour.application.people.auth.FormDraftService;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.domain.criteria.Value;
import org.candour.domain.pathway.Referrer;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("A referral that is filled in section by section")
class ReferralJourneyTest {
  @AutoClose private static final InstallationFixture installation = InstallationFixture.create();
  private final ReferralDesk desk = new ReferralDesk(installation);
  private final Secret browser = Secret.generate();

  private ReferralJourney tab(String tab) {
    return desk.journey(desk.channel(browser, true, Optional.empty()), tab);
  }

  /** Submits a page in the first tab, and returns the page to which it redirects. */
  private String post(String page, String... fields) {
    FormData data = FormData.empty().with("policy", "1");
    for (int index = 0; index < fields.length; index += 2) {
      data = data.with(fields[index], fields[index + 1]);
    }
    return follow(tab("a").post(page, data));
  }

  private String follow(Response response) {
    assertThat(response.getStatus()).isEqualTo(303);
    String query = Objects.toString(response.getLocation().getQuery(), "");
    return html(
        tab("a")
            .show(
                response.getLocation().getPath().replaceFirst(".*/", ""),
                query.contains("errors=true"),
                query.contains("stage=change") ? "change" : ""));
  }

  private String show(String tab, String page) {
    return html(tab(tab).show(page, false, ""));
  }

  private void fillIn() {
    post(
        "you",
        "agency",
        "police",
        Referrer.NAME,
        "Jo Penn",
        Referrer.EMAIL,
        desk.address,
        Referrer.TELEPHONE,
        "101");
    post("people-0", "fact-child-name", "Nia Alder");
    post("happened", "answer-what-happened", "A fall.");
  }

  @Test
  void keeps_answers_and_files_through_errors_and_leaves_only_a_receipt() throws IOException {
    assertThat(post("you", Referrer.EMAIL, "jo@")).contains("Enter your name", "value=\"jo@\"");
    fillIn();
    tab("b").post("you", FormData.empty().with(Referrer.NAME, "Second Tab"));
    tab("a").upload("files", Optional.of(textFile("Notes.txt", "Her notes.")));
    InputStream dropped = InputStream.nullInputStream();
    dropped.close();
    assertThat(follow(tab("a").upload("next", Optional.of(new IncomingFile("Map.txt", dropped)))))
        .contains("There is a problem", "1 file uploaded");
    post(
        "people-0",
        "fact-child-name",
        "Nia Alder",
        "subject-address",
        "The Refuge",
        "subject-do-not-contact",
        "yes");
    post(
        "relative-1",
        "relative-1-name",
        "Una",
        "relative-1-address",
        "A hostel",
        "relative-1-do-not-contact",
        "yes");

    assertThat(post("check", "stage", "send"))
        .contains("Referral received", "Notes.txt")
        .doesNotContain("Map.txt")
        .isEqualTo(post("check", "stage", "send"));
    assertThat(show("a", "check")).contains("has been sent").doesNotContain("Nia");
    assertThat(show("b", "you")).contains("Second Tab");
    CaseView view = desk.accept(desk.waiting("mo").items().rows().get(0).row().reference());
    assertThat(Family.of(view.history(), Instant.MAX).members())
        .hasSize(2)
        .allMatch(FamilyMember::doNotContact);
  }

  @Test
  void stops_once_when_the_policy_changes_and_takes_a_chronology_one_entry_at_a_time() {
    fillIn();
    desk.changePolicy(
        "what-happened: { name: What happened?, takes: text, rule: NS-G-01 }",
        "events: { name: Key events, takes: chronology }");

    assertThat(post("check", "stage", "send"))
        .contains("Our policy changed", "no longer ask", "A fall.");
    assertThat(show("a", "happened"))
        .contains("Add an entry")
        .doesNotContain("name=\"answer-events-1");
    assertThat(post("happened", "go", "entry-1-answer-events"))
        .contains("name=\"answer-events-1")
        .doesNotContain("answer-events-2");
    assertThat(post("check", "stage", "send", "policy", "2")).contains("You sent no files");
  }

  @Test
  void adds_a_relative_to_a_family_that_the_policy_requires() {
    desk.changePolicy(
        "asks: {",
        "asks: { family: { name: Who else?, means: family and household, rule: NS-G-01,"
            + " repeats: { name: { name: Name, takes: short text } } },");
    fillIn();

    assertThat(post("family")).contains("Add a family or household member, or select");
    assertThat(post("family", "go", "add"))
        .contains("name=\"relative-1-name\"")
        .doesNotContain("There is a problem");
    assertThat(post("relative-1", "relative-1-name", "Una", "relative-1-relationship", "mother"))
        .as("the next section")
        .contains("name=\"answer-what-happened\"");
  }

  @Test
  void returns_from_a_change_to_the_check_page_asking_only_what_is_now_needed() {
    fillIn();

    assertThat(post("happened", "answer-what-happened", "A fall."))
        .contains("Check your answers", "people-0?stage=change");
    assertThat(post("people-0", "stage", "change", "fact-child-name", "Mia Alder"))
        .contains("Check your answers", "Mia Alder");
    assertThat(post("family", "stage", "change", "go", "back")).contains("Check your answers");
    post("relative-2", "relative-2-name", "Una", "relative-2-relationship", "mother");
    assertThat(post("people-0", "stage", "change", "fact-child-name", "Mia Alder", "go", "add"))
        .contains("Person 2", "name=\"stage\" value=\"change\"");
    assertThat(post("people-1", "stage", "change", "relative-1-name", "Oli Alder"))
        .contains("Select whose relative", "name=\"stage\" value=\"change\"");
  }

  @Test
  void saves_an_open_section_as_it_is_typed_but_does_not_bring_back_a_deleted_draft() {
    FormData typed = FormData.empty().with("go", "save").with("fact-child-name", "Ni");
    fillIn();

    assertThat(tab("a").post("people-0", typed).getStatus()).isEqualTo(204);
    assertThat(show("a", "people-0")).contains("value=\"Ni\"", "/static/drafts.js");
    post("delete");
    assertThat(tab("a").post("people-0", typed).getStatus()).isEqualTo(409);
    assertThat(show("a", "people-0")).contains("cannot find these answers");
  }

  @Test
  void starts_at_once_if_there_is_one_type_of_review() {
    Response start = desk.channel(browser, true, Optional.empty()).pages().start("", false, "");

    assertThat(start.getLocation()).hasPath("/public/" + desk.id + "/refer/appraisal");
    assertThat(show("a", "you"))
        .contains("call 999", "may not be read today", "Sign in", "01632 960 100")
        .doesNotContain(">Back<");
  }

  @Test
  void is_named_after_the_organisation_that_sent_it() {
    var sent = desk.send(desk.answers("A fall.").with("agency", "council"));
    CaseView view = desk.accept(done(sent).reference());

    assertThat(view.referrals().all().get(0).title())
        .isEqualTo("Referral from Larch House (Northshire Council)");
  }

  @Test
  void opens_another_review_from_a_draft_of_release_1_1_without_dropping_an_answer_unseen() {
    CaseView view =
        desk.accept(
            done(desk.send(
                    ReferralEdits.without(
                        desk.answers("A fall."), name -> name.startsWith("fact-born"))))
                .reference());
    FormDraftService caseDrafts = desk.casework.formDrafts();
    String url = "/p/" + desk.id + "/cases/" + view.reference() + "/reviews/open/appraisal";
    caseDrafts.save(
        desk.user("mo"),
        new FormDraftService.Window("d-" + "0".repeat(24), "", ""),
        new FormDraftService.Topic.OfCase(view.reference()),
        new FormDraftRow.Content(
            url,
            "Open",
            Map.of("answer-what-happened", List.of("A burn."), "fact-born-year", List.of("2018"))));
    FormData send = FormData.empty().with("policy", "1").with("stage", "send");

    assertThat(another(view).begin().getLocation()).hasPath(url + "/you");
    assertThat(another(view).post("you", FormData.empty().with("agency", "police")).getLocation())
        .hasPath(url + "/happened");
    Map<String, Value> born = Map.of("born", date(LocalDate.of(2019, 6, 1)));
    desk.onCase(desk.user("sam"), view.reference(), new ReviewCommand.RecordFacts(born));
    assertThat(another(view).post("check", send.with("shown", "0")).getLocation())
        .hasPath(url + "/check");
    assertThat(another(view).post("check", send.with("shown", "1")).getLocation())
        .hasQuery("done=opened");
    assertThat(current(view).assessment().facts().of("born").open()).isEqualTo(born.get("born"));
    assertThat(current(view).referrals().all().get(1).answers())
        .containsEntry("what-happened", words("A burn."));
    assertThat(caseDrafts.of(desk.user("mo"), id -> true)).isEmpty();
  }

  private CaseView current(CaseView view) {
    return desk.view(desk.user("mo"), view.reference());
  }

  private ReferralJourney another(CaseView earlier) {
    CaseView view = current(earlier);
    return new ReferralJourney(
        new AnotherReviewChannel(
            view, desk.drafts, desk.casework.formDrafts(), desk.casework.cases()),
        ReferralForm.blank("appraisal", view.caller(), Optional.of(view)),
        "a".repeat(26),
        ReferralDesk.START);
  }

  @Test
  void gives_back_a_page_without_a_cookie_and_can_be_deleted() {
    fillIn();
    ReferralJourney stranger =
        desk.journey(desk.channel(Secret.generate(), false, Optional.empty()), "a");

    assertThat(stranger.show("check", false, "").getStatus()).isEqualTo(404);
    assertThat(html(stranger.post("you", FormData.empty().with(Referrer.NAME, "Al Roe"))))
        .contains("needs a cookie", "01632 960 100", "Al Roe");
    post("delete");
    assertThat(show("a", "people-0")).contains("cannot find these answers");
    assertThat(post("happened", "answer-what-happened", "A scald."))
        .contains("had expired or been deleted", "A scald.");
  }

  @Test
  void is_resumed_after_going_back_to_the_choice_of_review() {
    Response back =
        tab("a").post("you", FormData.empty().with(Referrer.NAME, "Jo").with("go", "back"));
    String from = back.getLocation().getQuery().replace("from=", "");

    assertThat(
            desk.channel(browser, true, Optional.empty())
                .pages()
                .start("", false, from)
                .getLocation()
                .getPath())
        .endsWith("/appraisal/" + "a".repeat(26) + "/you");
  }
}
