package org.candour.web.cases.referral;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.candour.deploy.RenderedPages.html;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.doStep;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Commands.withdrawEntry;
import static org.candour.deploy.fixture.Values.choice;
import static org.candour.deploy.fixture.Values.date;
import static org.candour.deploy.fixture.Values.referrerAt;
import static org.candour.deploy.fixture.Values.textFile;
import static org.candour.deploy.fixture.Values.words;

import jakarta.ws.rs.core.Response;
import java.nio.file.Files;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.notes.shared.SharedNote;
import org.candour.application.cases.referral.PublicReferralView;
import org.candour.application.cases.referral.SentReferral;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.NoteCommand;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.PublicReferralCommand.AddReferral;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.identifiers.AnswerMeanings;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.application.records.erasure.ErasureScope;
import org.candour.application.records.subjectaccess.PersonQuery;
import org.candour.application.records.subjectaccess.RecordId;
import org.candour.application.records.subjectaccess.Selection;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Value;
import org.candour.domain.pathway.Paper;
import org.candour.domain.time.PartialDate;
import org.candour.engine.PaperEngine;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.contacts.Contacts;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.protections.WarnedAddresses;
import org.candour.engine.referrals.CaseReferral;
import org.candour.engine.referrals.ReferralNote;
import org.candour.engine.validation.Journal;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ReferralSummary;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("database")
@Tag("long")
@DisplayName("A further referral")
class FurtherReferralTest {
  private static final String ACCOUNT = "Do not approach the mother.";

  @AutoClose private static final InstallationFixture installation = InstallationFixture.create();
  private final ReferralDesk desk = new ReferralDesk(installation);
  private final TenantUser mo = desk.user("mo");
  private String reference = "";

  @BeforeEach
  void deeRefers() {
    reference =
        desk.refer(
                desk.user("dee"),
                referral("council", "A fall.", Map.of(), List.of(relative("Mia Alder", "mother"))))
            .reference();
    desk.waitDays(1);
  }

  private static Map<String, Value> relative(String name, String relationship) {
    return new HashMap<>(
        Map.of(
            "name",
            words(name),
            "relationship",
            choice(relationship),
            "address",
            words("4 Quince Lane")));
  }

  private static ReferralCommand.Refer referral(
      String agency,
      String account,
      Map<String, Value> referrer,
      List<Map<String, Value>> relatives) {
    Map<String, Value> answers = new HashMap<>(referrer);
    answers.put("what-happened", words(account));
    return new ReferralCommand.Refer(
        "appraisal",
        agency,
        Map.of("child-name", words("Nia Alder"), "born", date(LocalDate.of(2019, 6, 10))),
        answers,
        ReferralCommand.ReferredFamily.of(Map.of(), relatives));
  }

  private String fromPolice(String account, boolean unsafe) {
    Map<String, Value> mother = relative("Mia Alder", "mother");
    mother.put("do-not-contact", new Value.YesNo(unsafe));
    Map<String, Value> partner = relative("Kyle Varga", "partner");
    partner.put("related-to", choice("relative-1"));
    partner.put("born", date(LocalDate.of(1990, 3, 4)));
    Map<String, Value> referrer = referrerAt(desk.address);
    String sent =
        done(desk.form.send(
                desk.id,
                referral(
                    "police",
                    account,
                    referrer,
                    List.of(mother, partner, relative("Oli Alder", "brother"))),
                Optional::empty))
            .reference();
    desk.waitDays(1);
    return sent;
  }

  private CaseView view(String person) {
    return desk.view(desk.user(person), reference);
  }

  private AddReferralForm form(String referral) {
    return new AddReferralForm(
        referral, desk.view("mo", referral).sent().orElseThrow(), view("mo"));
  }

  private static FormData choices(AddReferralForm form) {
    return form.suggestions()
        .with("person-2", "RELATIVE")
        .with("person-3", "SUBJECT")
        .with("warnings", "no");
  }

  private Response submit(AddReferralForm form, FormData data) {
    return form.flow()
        .submit(
            data,
            options -> desk.execute("mo", form.command(data)),
            form.next(data),
            form.message(data));
  }

  private CaseView add(String referral) {
    return desk.caseOf(desk.execute("mo", new AddReferral(referral, reference)));
  }

  /** Stores a referral as release 1.0.0 did, in notes of which the second continues the first. */
  private CaseView addAsNotes(String referral) {
    StringBuilder text =
        new StringBuilder(
            ReferralNote.origin(
                referral, "Appraisal", desk.view("mo", referral).item().row().received()));
    for (SentReferral.Part part : desk.view("mo", referral).sent().orElseThrow().parts()) {
      text.append("\n\n").append(part.title());
      part.answers().forEach(answer -> text.append("\n" + answer.label() + ": " + answer.answer()));
    }
    int end = text.lastIndexOf("\n", text.length() / 2);
    for (String note : List.of(text.substring(0, end), text.substring(end).stripLeading())) {
      done(desk.casework.sharedNotes().add(mo, reference, new NoteCommand.AddCaseNote(note), NOW));
    }
    return view("mo");
  }

  private static CaseIdentifiers sought(CaseView view) {
    return CaseIdentifiers.of(
        "", view.history(), Map.of(), new AnswerMeanings(view.frameworks().versions()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void is_shown_and_searched_whether_stored_as_entries_or_as_notes(boolean asNotes) {
    String account = ACCOUNT + "\nPerson 1\nA point: " + "He left.\n".repeat(2210).strip();
    String referral = fromPolice(account, false);
    List<SentReferral.Part> sent = desk.view("mo", referral).sent().orElseThrow().parts();
    CaseView view = asNotes ? addAsNotes(referral) : add(referral);
    ReviewStatus review = view.assessment().reviews().get(0);
    CaseReferral added = view.referrals().all().get(1);

    assertThat(SharedNote.in(view)).hasSize(asNotes ? 2 : 0);
    assertThat(SentReferral.of(added).parts()).isEqualTo(sent);
    assertThat(ReferralSummary.of(review, view, ""))
        .extracting(
            card -> card.from() + ", " + card.received() + ": " + card.text().substring(0, 6))
        .containsExactly(
            "Northshire Council, 1 June 2026: A fall", "Northshire Police, 2 June 2026: Do not");
    assertThat(
            html(
                PageResponses.show(
                    "cases/referral/read.vm",
                    Page.plain("Referral"),
                    CaseReferralController.View.of(view, added, List.of()))))
        .contains("Referral from Northshire Police", ACCOUNT, "Kyle Varga");
    Paper paper =
        new Paper(
            "pack",
            "",
            review.type().referral().rule(),
            "appraisal",
            List.of(Paper.REFERRAL),
            List.of(),
            Optional.empty(),
            Optional.empty());
    assertThat(
            PaperEngine.paperSources(
                    view.history(),
                    review,
                    paper,
                    desk.casework.now(),
                    view.seenSubjects(),
                    view.frameworks())
                .get(1)
                .lines()
                .toString())
        .contains(ACCOUNT, "Kyle Varga (mother’s partner)")
        .doesNotContain("Jo Penn", "Quince");
    assertThat(view.family().members()).hasSize(2);
    assertThat(sought(view).names()).contains("Kyle Varga");
    assertThat(sought(view).births()).contains(PartialDate.of(LocalDate.of(1990, 3, 4)));
    assertThat(desk.casework.lists().search(mo, asNotes ? "Varga" : "4/3/1990", 1).cases().total())
        .isOne();
    assertThat(view("dee").referrals().all()).hasSize(1);
    assertThat(view("dee").history().toString()).doesNotContain("Varga", "Penn", ACCOUNT);
  }

  @Test
  void is_read_from_a_note_of_the_first_release() {
    desk.changePolicy(
        "asks: {",
        "asks: { others: { name: Others, repeats: { name: { name: Name, takes: short text }, born: { name: Born, takes: date } } },");
    done(
        desk.casework
            .sharedNotes()
            .add(
                mo,
                reference,
                new NoteCommand.AddCaseNote(
                    """
      Referral R-7K3M-Q9XD (Appraisal) was received through the public form on 1 June 2026 at 10am.

      Referrer
      Agency: An organisation that is not listed
      Referrer’s organisation: Larch House

      The referral
      Others: Name: Una Birch; Born: March 1980.
      Name: Tom Birch.

      Person 1, also a subject
      Full name: Oli Alder
      Also known as: Oli Varga; Bear
      Relationship to: subject
      Date of birth: 2021
      Address: 9 Sloe Road"""),
                NOW));

    assertThat(view("mo").referrals().all().get(1).from()).isEqualTo("Larch House");
    CaseIdentifiers sought = sought(view("mo"));
    assertThat(sought.names()).contains("Una Birch", "Tom Birch", "Oli Alder", "Oli Varga", "Bear");
    assertThat(sought.births())
        .contains(PartialDate.in(1980, Optional.of(3)), PartialDate.in(2021, Optional.empty()));
    assertThat(sought.addresses()).contains("9 Sloe Road");
  }

  @Test
  void asks_about_the_address_of_someone_marked_but_never_reveals_it() {
    AddReferralForm form = form(fromPolice(ACCOUNT, true));
    FormData marked =
        choices(form)
            .with("warnings", "yes")
            .with("person-1-warning", "Do not visit alone.")
            .with("person-2-no-contact", "yes");

    assertThat(html(submit(form, marked))).contains("Select yes if anyone would be in danger");
    FormData safe = marked.with("person-1-hide-address", "no").with("person-2-hide-address", "no");
    assertThat(submit(form, safe).getStatus()).isEqualTo(303);

    CaseView view = view("mo");
    var addresses = WarnedAddresses.in(Journal.of(view.history()), view.frameworks().meanings());
    assertThat(view.family().relatives())
        .filteredOn(FamilyMember::doNotContact)
        .extracting(member -> addresses.of(member.id()).hidesAddress())
        .containsExactly(true, false);
  }

  @Test
  void brings_its_people_and_warnings_as_chosen() {
    AddReferralForm form = form(fromPolice(ACCOUNT, false));
    FormData warned =
        choices(form)
            .with("relative-1-no-contact", "yes")
            .with("relative-1-hide-address", "yes")
            .with("person-2-hide-address", "yes")
            .with("person-2-warning", "Do not visit alone.");
    FormData valid = warned.with("warnings", "yes");

    assertThat(html(submit(form, form.suggestions())))
        .contains("Select what to do with Kyle Varga", "Select yes if the referral warns");
    assertThat(html(submit(form, warned))).contains("You entered a warning", "Do not visit alone.");
    assertThat(html(submit(form, valid.with("person-2", "LEFT_OUT"))))
        .contains("only for someone in the case");
    assertThat(html(submit(form, valid.with("person-1", "LEFT_OUT"))))
        .contains("Select whose relative");
    assertThat(html(submit(form, valid.with("person-2-relationship", "tenant"))))
        .contains("href=\"#person-2\"");
    assertThat(view("mo").referrals().all()).hasSize(1);
    assertThat(
            submit(
                    form,
                    valid.with("person-2-of", "person-3").with("person-2-relationship", "father"))
                .getStatus())
        .isEqualTo(303);

    CaseView view = view("mo");
    Family family = view.family();
    assertThat(family.subjects())
        .extracting(FamilyMember::displayName)
        .containsExactly("Nia Alder", "Oli Alder");
    assertThat(family.nonSubjects())
        .extracting(FamilyMember::doNotContact)
        .containsExactly(true, false);
    assertThat(family.relationshipsOf(family.nonSubjects().get(1)))
        .containsExactly("Oli Alder’s father");
    assertThat(
            Contacts.of(Journal.of(view.history()), view.frameworks().meanings())
                .person("relative-2")
                .orElseThrow()
                .detail(ContactFields.SAFETY_WARNING))
        .contains("Do not visit alone.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"EXISTING", "LEFT_OUT"})
  void keeps_an_unsafe_address_protected(String place) {
    AddReferralForm form = form(fromPolice(ACCOUNT, true));
    CaseView view =
        desk.caseOf(
            desk.execute(
                "mo",
                form.command(choices(form).with("person-1", place).with("person-2", "LEFT_OUT"))));

    var warned = WarnedAddresses.in(Journal.of(view.history()), view.frameworks().meanings());
    assertThat(List.of("relative-1", "relative-2"))
        .allMatch(id -> warned.hides(id, Long.MAX_VALUE));
  }

  @Test
  void loses_a_subject_who_is_erased_even_from_a_note() {
    AddReferralForm form = form(fromPolice("Nia fell.", false));
    done(desk.execute("mo", form.command(choices(form))));
    addAsNotes(fromPolice("Nia fell again.", false));

    desk.eraseItems(mo, new ErasureScope.Case(reference), Set.of("subject.subject"));

    assertThat(view("mo").referrals().all())
        .hasSize(3)
        .allSatisfy(
            referral ->
                assertThat(SentReferral.of(referral).parts().toString())
                    .doesNotContain("Nia", "2019")
                    .contains("Mia Alder"));
  }

  @Test
  void gives_a_requester_only_their_own_details() {
    add(fromPolice("A burn.", false));
    addAsNotes(fromPolice("A cut.", false));

    assertThat(redactedCopy("Nia Alder", LocalDate.of(2019, 6, 10)))
        .contains("A burn.", "text=10 June 2019")
        .doesNotContain("A cut.", "Varga", "1990", "Quince", "Penn", "@");
    assertThat(redactedCopy("Kyle Varga", LocalDate.of(1990, 3, 4)))
        .contains("text=4 March 1990", "Quince")
        .doesNotContain("2019");
  }

  private String redactedCopy(String name, LocalDate born) {
    var selection =
        new Selection(
            new PersonQuery(List.of(name), Optional.of(born)),
            Map.of(new RecordId(RecordId.Kind.CASE, reference), Selection.Scope.WHOLE),
            Set.of(),
            Map.of(),
            Map.of());
    return desk.casework
        .subjectAccess()
        .redactedCopy(mo, selection, List.of())
        .orElseThrow()
        .documents()
        .toString();
  }

  @Test
  void is_kept_whole_when_accepted_as_led_by_another_area() {
    desk.changePolicy(
        "\nreviews:",
"""

reviews:
  elsewhere:
    name: Led elsewhere
    concept: review led by another area
    rule: NS-G-01
    referral:
      rule: NS-G-01
      by: manager
      asks: { area: { name: Lead area, takes: short text, means: name of another area, rule: NS-G-01 } }
    steps:
      reply: { duty: Reply sent, who: manager, rule: NS-G-01 }
""");
    String referral =
        done(desk.send(
                desk.answers(ACCOUNT).with("policy", "2"), textFile("Notes.txt", "Her notes.")))
            .reference();
    var page = new ReceivedReferralPage(desk.view("mo", referral), List.of(), true);
    assertThat(
            html(
                FormFlow.of(
                        form ->
                            new FormPage(
                                "cases/referral/received.vm", Page.plain("Referral"), page))
                    .show()))
        .contains("answer-area", "Nia Alder, a subject", "Oli Alder, a subject")
        .doesNotContain("Person 1");

    String opened =
        done(desk.execute(
                "mo",
                new PublicReferralCommand.AcceptAsLedElsewhere(
                    referral, "elsewhere", Map.of("area", words("Eastshire")))))
            .caseReference()
            .orElseThrow();

    CaseView view = desk.view(mo, opened);
    assertThat(view.assessment().reviews())
        .extracting(review -> review.type().id())
        .containsExactly("elsewhere");
    assertThat(view.family().subjects()).hasSize(2);
    assertThat(ReferralSummary.of(view.assessment().reviews().get(0), view, "").toString())
        .contains("Eastshire", ACCOUNT);
    List<FileView> files = desk.filesOf(mo, opened);
    assertThat(view.referrals().all()).hasSize(1);
    CaseReferral only = view.referrals().all().get(0);
    var read = CaseReferralController.View.of(view, only, files);
    assertThat(read.files()).hasSize(1);
    assertThat(read.parts().toString()).contains("Lead area", "Eastshire", ACCOUNT);
    assertThat(only.quotable(view.assessment().reviews().get(0).type()))
        .extracting(answer -> answer.value().displayText())
        .containsOnlyOnce("Eastshire", ACCOUNT);
  }

  @Test
  void leads_to_a_new_review_from_its_receipt_if_none_is_under_way() {
    desk.onCase(mo, reference, doStep("write"));
    desk.waitDays(1);
    AddReferralForm form = form(fromPolice(ACCOUNT, false));

    assertThat(form.message(choices(form).with("unlisted", "yes")).name()).contains("REVIEW");
    assertThat(submit(form, choices(form)).getLocation().getPath()).endsWith("/reviews/open");
    CaseView view = view("mo");
    var channel =
        new AnotherReviewChannel(
            view, desk.drafts, desk.casework.formDrafts(), desk.casework.cases());
    FormData suggested =
        ReferralJourney.formData(
            channel
                .suggestion(view.assessment().reviews().get(0).type(), "a")
                .orElseThrow()
                .fields());
    assertThat(suggested.text("agency")).isEqualTo("police");
    assertThat(suggested.fields())
        .containsAllEntriesOf(FormData.empty().with("happened", LocalDate.of(2026, 6, 3)).fields());
  }

  @Test
  void is_a_task_while_no_review_considers_it() {
    desk.onCase(mo, reference, doStep("write"));
    AddReferralForm form = form(fromPolice(ACCOUNT, false));
    submit(form, choices(form));

    assertThat(view("mo").assessment().concluded()).isFalse();
    assertThat(view("mo").tasks())
        .extracting(shown -> shown.task().name())
        .containsExactly("Check a referral that did not start a review");
    withdraw();
    assertThat(view("mo").assessment().concluded()).isTrue();
  }

  @Test
  void tells_its_referrer_if_it_is_declined_after_being_accepted() {
    String referral = fromPolice(ACCOUNT, false);
    submit(form(referral), choices(form(referral)));
    assertThat(desk.mail().toString()).contains("have accepted");

    withdraw();
    done(desk.decline("mo", "Already reviewed.", referral));

    assertThat(desk.mail().toString()).contains("have declined");
  }

  @Test
  void leaves_no_task_if_its_review_ends_later_on_the_same_day() {
    AddReferralForm form = form(fromPolice(ACCOUNT, false));
    submit(form, choices(form));
    desk.onCase(mo, reference, doStep("write"));

    assertThat(view("mo").assessment().concluded()).isTrue();
  }

  @Test
  void gives_no_present_age_to_a_reader_who_may_not_know_of_a_death() {
    assertThat(CaseHeader.of(view("mo"), "").identity().toString()).contains("2019 (age 6)");
    assertThat(CaseHeader.of(view("dee"), "").identity().toString())
        .contains("10 Jun 2019")
        .doesNotContain("(age");
  }

  @Test
  void says_which_agencies_have_no_contact_to_read_it() {
    var page = new ReceivedReferralPage(desk.view("mo", desk.sent(ACCOUNT)), List.of(), true);

    assertThat(page.agencies().toString()).contains("Northshire Police (no contact)");
  }

  @Test
  void a_warning_about_someone_who_is_not_listed_leads_to_adding_them() {
    AddReferralForm form = form(fromPolice(ACCOUNT, false));
    FormData unlisted = choices(form).with("unlisted", "yes");
    assertThat(html(submit(form, unlisted)))
        .contains("You entered a warning", "someone who is not listed");
    assertThat(submit(form, unlisted.with("warnings", "yes")).getLocation().toString())
        .contains("/family/add", "warning_to_add");
    assertThat(view("mo").referrals().all()).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"case,10 June 2019,false", "referral,3 February 2018,true"})
  void fills_blanks_keeps_another_name_and_asks_about_a_conflict(
      String right, String born, boolean warned) {
    FormData answers =
        desk.answers(ACCOUNT)
            .with("fact-child-name", "Nia Varga")
            .with("fact-born", LocalDate.of(2018, 2, 3))
            .with(ReferralFamilyForm.SUBJECT + "sex", "female")
            .with(ReferralFamilyForm.SUBJECT + "address", "9 Sloe Road");
    AddReferralForm form = form(done(desk.send(answers)).reference());
    FormData same =
        FormData.empty()
            .with("person-0", "EXISTING")
            .with("person-0-same", "subject")
            .with("person-1", "LEFT_OUT")
            .with("warnings", warned ? "yes" : "no")
            .with("relative-1-no-contact", warned ? "yes" : "")
            .with("relative-1-hide-address", warned ? "yes" : "");

    assertThat(html(submit(form, same)))
        .contains("Select which answer to “Date of birth”", "3 February 2018, as in the referral");
    assertThat(submit(form, same.with("person-0-subject-fact-born", right)).getStatus())
        .isEqualTo(303);

    FamilyMember nia = view("mo").family().subjects().get(0);
    assertThat(CaseSubject.of(view("mo").assessment().facts()).displayText())
        .isEqualTo("Nia Alder, Nia Varga, born " + born);
    assertThat(nia.sex()).isPresent();
    assertThat(nia.address().isEmpty()).isEqualTo(warned);
  }

  @Test
  void fills_and_asks_about_the_facts_of_the_incident() {
    desk.changePolicy(
        "facts: [child-name, born]",
        "facts: [child-name, born, abuse, place]",
        "\nfacts:",
        """

        facts:
          abuse: { name: Abuse, one of: { known: Known, suspected: Suspected }, means: something else }
          place: { name: Place, one of: { here: Here, away: Away }, means: something else }""");
    FormData answers = desk.answers(ACCOUNT).with("policy", "2");
    reference =
        desk.accept(done(desk.send(answers.with("fact-abuse", "suspected"))).reference())
            .reference();
    AddReferralForm form =
        form(
            done(desk.send(answers.with("fact-abuse", "known").with("fact-place", "here")))
                .reference());
    FormData same = form.suggestions().with("warnings", "no");

    assertThat(html(submit(form, same)))
        .contains("“Abuse” is right for Nia")
        .doesNotContain("is right for Oli");
    submit(form, same.with("person-0-subject-fact-abuse", "referral"));
    assertThat(view("mo").assessment().facts().bySubject().values())
        .hasSize(2)
        .allSatisfy(
            own ->
                assertThat(List.of(own.of("abuse"), own.of("place")))
                    .containsExactly(choice("known"), choice("here")));
  }

  private void withdraw() {
    desk.waitDays(1);
    CaseView view = view("mo");
    var withdrawal = withdrawEntry(view.referrals().all().get(1).sequence());
    desk.onCase(mo, reference, withdrawal);
    desk.waitDays(1);
  }

  @Test
  void is_taken_out_of_the_wrong_case_in_one_act_and_can_open_its_own() throws Exception {
    Family before = view("mo").family();
    FormData answers =
        desk.answers(ACCOUNT)
            .with("fact-child-name", "Tom Varga")
            .with("fact-born", LocalDate.of(2018, 2, 3))
            .with(ReferralFamilyForm.SUBJECT + "address", "9 Sloe Road");
    String referral = done(desk.send(answers, textFile("Notes.txt", "His notes."))).reference();
    PublicReferralView sent = desk.view("mo", referral);
    FormData same =
        FormData.empty()
            .with("person-0", "EXISTING")
            .with("person-0-same", "subject")
            .with("person-0-subject-fact-born", "referral")
            .with("person-1", "SUBJECT")
            .with("warnings", "no");
    desk.waitDays(1);
    assertThat(submit(form(referral), same).getStatus()).isEqualTo(303);

    withdraw();
    assertThat(view("mo").family().members())
        .extracting(FamilyMember::identity, FamilyMember::address, FamilyMember::links)
        .isEqualTo(
            before.members().stream()
                .map(was -> tuple(was.identity(), was.address(), was.links()))
                .toList());
    assertThat(view("mo").referrals().all()).hasSize(1);
    PublicReferralView returned = desk.view("mo", referral);
    assertThat(returned.item()).isEqualTo(sent.item());
    assertThat(returned.sent().orElseThrow().parts()).isEqualTo(sent.sent().orElseThrow().parts());

    CaseView own = desk.accept(referral);
    assertThat(own.assessment().reviews().get(0).opened().start())
        .isEqualTo(sent.item().row().received());
    assertThat(desk.filesOf(mo, own.reference()))
        .extracting(FileView::state)
        .containsExactly(sent.sent().orElseThrow().files().get(0).state());
    assertThat(desk.orphans()).isEmpty();
    assertThat(installation.verify(desk.id, Files.createDirectories(installation.heads())))
        .isZero();
  }

  @Test
  void keeps_protections_and_later_changes_when_withdrawn_and_can_be_added_again() {
    String referral = fromPolice(ACCOUNT, true);
    done(desk.execute("mo", form(referral).command(choices(form(referral)))));
    desk.waitDays(1);
    desk.onCase(
        mo,
        reference,
        new FamilyCommand.ChangeFamilyMember("relative-2", Map.of("name", words("Kyle Vargas"))));

    desk.placeHold(mo, reference);
    desk.declareConflict(mo, reference, desk.user("sam").person());

    withdraw();
    assertThat(desk.view("mo", referral).item().row().held()).isTrue();
    assertThat(desk.waiting("sam").items().rows()).isEmpty();
    assertThat(view("mo").family().relatives())
        .extracting(person -> person.displayName() + " " + person.doNotContact())
        .containsExactly("Mia Alder true", "Kyle Vargas false");
    assertThat(
            WarnedAddresses.in(Journal.of(view("mo").history()), view("mo").frameworks().meanings())
                .hides(referral + "-1", Long.MAX_VALUE))
        .isTrue();
    assertThat(add(referral).referrals().all()).hasSize(2);
  }
}
