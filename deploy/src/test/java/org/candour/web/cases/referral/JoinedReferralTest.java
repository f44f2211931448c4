package org.candour.web.cases.referral;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.candour.deploy.RenderedPages.html;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.assertRefused;
import static org.candour.deploy.fixture.Commands.because;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Commands.withdrawEntry;
import static org.candour.deploy.fixture.Values.choice;
import static org.candour.deploy.fixture.Values.date;
import static org.candour.deploy.fixture.Values.textFile;
import static org.candour.deploy.fixture.Values.words;

import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.referral.DuplicateReferral;
import org.candour.application.cases.referral.ReferralJoinService;
import org.candour.application.cases.referral.SentReferral;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.ContactCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.PublicReferralCommand.AddReferral;
import org.candour.application.common.command.PublicReferralCommand.PersonChoice;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.time.LondonTime;
import org.candour.engine.cases.CaseLinks;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.protections.WarnedAddresses;
import org.candour.engine.referrals.CaseReferral;
import org.candour.engine.retention.RetentionStatus;
import org.candour.engine.validation.Journal;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ClosureNotice;
import org.candour.web.cases.ManageCasePage;
import org.candour.web.common.Page;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("database")
@DisplayName("A second referral that is typed in, or opened a case of its own")
class JoinedReferralTest {
  private static final LocalDate BORN = LocalDate.of(2019, 6, 10);
  private static final List<PersonChoice> SAME_CHILD_AND_RELATIVE =
      List.of(
          new PersonChoice(
              "person-0", PersonChoice.Place.EXISTING, Optional.of("subject"), Optional.empty()),
          new PersonChoice(
              "person-1", PersonChoice.Place.RELATIVE, Optional.empty(), Optional.empty()));

  @AutoClose private static final InstallationFixture installation = InstallationFixture.create();

  private final ReferralDesk desk = new ReferralDesk(installation);
  private final ReferralJoinService joins =
      new ReferralJoinService(desk.casework.cases(), ReferralDesk.STORAGE);
  private final TenantUser mo = desk.user("mo");
  private final TenantUser dee = desk.user("dee");
  private final String kept =
      desk.refer(mo, referral("police", "Nia Alder", "A fall.", List.of())).reference();

  private static ReferralCommand.Refer referral(
      String agency, String child, String account, List<Map<String, Value>> relatives) {
    return new ReferralCommand.Refer(
        "appraisal",
        agency,
        Map.of("child-name", words(child), "born", date(BORN)),
        Map.of("what-happened", words(account)),
        ReferralCommand.ReferredFamily.of(Map.of(), relatives));
  }

  /** Another spelling, so that nothing is copied between the cases before they are joined. */
  private static ReferralCommand.Refer second() {
    return referral(
        "council",
        "Naya Older",
        "A burn.",
        List.of(
            Map.of(
                "name",
                words("Una Birch"),
                "relationship",
                choice("maternal-grandmother"),
                FamilyFields.HOUSEHOLD,
                new Value.YesNo(true),
                "address",
                words("9 Sloe Road"))));
  }

  private String deeRefers() {
    desk.waitDays(1);
    String duplicate = desk.refer(dee, second()).reference();
    desk.waitDays(1);
    return duplicate;
  }

  private Outcome<CaseView> join(TenantUser user, String duplicate, List<PersonChoice> people) {
    return joins.join(
        user, new ReferralCommand.JoinDuplicate(duplicate, kept, people, List.of()), NOW);
  }

  private List<String> search(TenantUser user, String text) {
    return desk.casework.lists().find(user, text, 1).rows().stream()
        .map(ListRows.CaseRow::reference)
        .toList();
  }

  private CaseReferral added() {
    return desk.view(mo, kept).referrals().all().get(1);
  }

  private void withdraw() {
    desk.waitDays(1);
    desk.onCase(mo, kept, withdrawEntry(added().sequence()), because("It is another child."));
  }

  @Test
  void a_duplicate_joins_by_its_pages_with_its_date_and_files_and_closes() throws Exception {
    String duplicate = deeRefers();
    done(
        desk.attachments.attach(
            mo, new AttachmentTarget.InCase(duplicate), textFile("Notes.txt", "Her notes."), NOW));
    CaseView before = desk.view(mo, kept);
    DuplicateReferral found = joins.duplicate(mo, duplicate).orElseThrow();
    var pages =
        new JoiningPages(
            Page.plain("Join"),
            JoiningSource.of(found),
            found.sent(),
            target -> desk.casework.cases().view(mo, target),
            List::of);

    assertThat(ManageCasePage.of(found.view()).options().toString()).contains(duplicate + "/join");
    assertThat(html(pages.show(""))).contains("Which case should this referral join?");
    assertThat(html(pages.show(duplicate))).contains("That is this case");
    assertThat(html(pages.show("XX-1"))).contains("a case that you can open");
    assertThat(html(pages.show(kept))).contains("Case " + duplicate + " will close", "Una Birch");
    assertThat(
            pages
                .submit(
                    choices(),
                    (chosen, options) ->
                        joins.join(
                            mo,
                            new ReferralCommand.JoinDuplicate(
                                duplicate,
                                chosen.caseReference(),
                                chosen.people(),
                                chosen.warnings()),
                            options))
                .getStatus())
        .isEqualTo(303);

    assertThat(added().received()).isEqualTo(found.received());
    assertThat(SentReferral.of(added()).parts()).isEqualTo(found.sent().parts());
    assertThat(desk.view(mo, kept).assessment().reviews().get(0).steps())
        .isEqualTo(before.assessment().reviews().get(0).steps());
    assertThat(desk.view(mo, duplicate).assessment().mistake()).isPresent();
    for (String reference : List.of(kept, duplicate)) {
      assertThat(desk.filesOf(mo, reference))
          .extracting(FileView::name, FileView::state)
          .containsExactly(tuple("Notes.txt", FileView.State.OPENS));
    }
    assertThat(search(mo, duplicate)).containsExactly(kept, duplicate);
    assertRefused(join(mo, duplicate, List.of()), "has been closed");
    assertThat(desk.orphans()).isEmpty();
  }

  private FormData choices() {
    return FormData.empty()
        .with("case", kept)
        .with("person-0", "EXISTING")
        .with("person-0-same", "subject")
        .with("person-1", "RELATIVE")
        .with("warnings", "no");
  }

  @Test
  void its_referrer_cannot_join_it_and_learns_nothing_of_the_other_case() {
    desk.declareConflict(mo, kept, dee.person());
    String duplicate = deeRefers();
    assertRefused(join(dee, duplicate, List.of()), "Only the business unit");
    assertRefused(
        joins.add(
            dee, new ReferralCommand.ReferIntoCase(second(), kept, List.of(), List.of()), NOW),
        "Only the business unit");

    done(join(mo, duplicate, List.of()));

    CaseView theirs = desk.view(dee, duplicate);
    ClosureNotice notice = CaseHeader.of(theirs, "").closed();
    assertThat(notice.message()).contains("took on this referral");
    assertThat(
            theirs.history()
                + " "
                + theirs.assessment()
                + notice
                + desk.attempt(
                    dee, duplicate, new ReviewCommand.RecordFacts(Map.of("born", date(BORN)))))
        .doesNotContain(kept, "A fall", "Nia");
    assertThat(search(dee, duplicate)).containsExactly(duplicate);
  }

  @Test
  void lists_say_that_it_was_taken_on_and_not_that_it_was_a_mistake() {
    String duplicate = deeRefers();
    done(join(mo, duplicate, List.of()));
    String mistaken = deeRefers();
    done(desk.attempt(mo, mistaken, new ReviewCommand.VoidCase(Optional.empty(), "A test.")));

    for (TenantUser reader : List.of(mo, dee)) {
      ListRows.CaseRow row = listed(reader, duplicate);
      assertThat(row.statusLabel()).isEqualTo("Taken on by the business unit");
      assertThat(row.closureNote()).isEqualTo(" (closed: taken on by the business unit)");
      assertThat(row.status()).as("the API's value").isEqualTo("opened-by-mistake");
    }
    assertThat(listed(mo, mistaken).statusLabel()).isEqualTo("Opened by mistake");
  }

  private ListRows.CaseRow listed(TenantUser user, String reference) {
    return desk.casework.lists().find(user, reference, 1).rows().stream()
        .filter(row -> row.reference().equals(reference))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void a_duplicate_brings_the_protections_that_it_was_given() {
    String duplicate = deeRefers();
    desk.onCase(
        mo,
        duplicate,
        new FamilyCommand.ChangeFamilyMember(
            "relative-1",
            Map.of(
                "do-not-contact", new Value.YesNo(true), "hide-address", new Value.YesNo(true))));
    desk.onCase(
        mo,
        duplicate,
        new FamilyCommand.AddRelative(
            Map.of(
                "name",
                words("Kyle Varga"),
                "relationship",
                choice("father"),
                "do-not-contact",
                new Value.YesNo(true))));
    desk.placeHold(mo, duplicate);
    desk.declareConflict(mo, duplicate, desk.user("sam").person());

    assertRefused(join(mo, duplicate, SAME_CHILD_AND_RELATIVE.subList(0, 1)), "cannot be left out");
    assertRefused(
        join(mo, duplicate, SAME_CHILD_AND_RELATIVE), "Kyle Varga", "not in its referral");
    desk.onCase(
        mo,
        kept,
        new FamilyCommand.AddRelative(
            Map.of("name", words("Kyle Varga"), "relationship", choice("father"))));
    CaseView view = done(join(mo, duplicate, SAME_CHILD_AND_RELATIVE));

    assertThat(view.family().relatives()).hasSize(2).allMatch(FamilyMember::doNotContact);
    assertThat(
            WarnedAddresses.in(Journal.of(view.history()), view.frameworks().meanings())
                .hides(duplicate + "-1", Long.MAX_VALUE))
        .isTrue();
    assertThat(RetentionStatus.hold(Journal.of(view.history()))).isPresent();
    assertThat(desk.casework.cases().view(desk.user("sam"), kept)).isEmpty();
  }

  @Test
  void a_duplicates_pause_and_suspect_must_first_be_recorded_in_the_case_that_is_kept() {
    String duplicate = deeRefers();
    LocalDate today = LondonTime.dayOf(desk.view(mo, kept).assessment().about());
    CaseCommand pause =
        new ContactCommand.PauseContact("DI Okoro", Optional.empty(), today.plusDays(30));
    CaseCommand father =
        new FamilyCommand.AddRelative(
            Map.of("name", words("Kyle Varga"), "relationship", choice("father")));
    Map<String, Value> suspected = Map.of("suspected", new Value.YesNo(true));
    List.of(pause, father, new ContactCommand.ChangeContactDetails("relative-2", suspected))
        .forEach(command -> desk.onCase(mo, duplicate, command));

    assertRefused(
        join(mo, duplicate, SAME_CHILD_AND_RELATIVE), "must not be approached", "Kyle Varga");

    List.of(pause, father, new ContactCommand.ChangeContactDetails("relative-1", suspected))
        .forEach(command -> desk.onCase(mo, kept, command));
    assertThat(done(join(mo, duplicate, SAME_CHILD_AND_RELATIVE)).contactPause()).isPresent();
  }

  @Test
  void a_duplicate_reopens_only_when_its_referral_is_withdrawn_and_can_join_again() {
    String duplicate = deeRefers();
    done(join(mo, duplicate, SAME_CHILD_AND_RELATIVE));
    long closure = desk.view(mo, duplicate).assessment().closure().orElseThrow().sequence();
    assertRefused(desk.attempt(mo, duplicate, withdrawEntry(closure)), "cannot be reopened here");

    withdraw();

    assertThat(desk.view(mo, duplicate).assessment().closure()).isEmpty();
    assertThat(desk.view(mo, kept).family().relatives()).isEmpty();
    assertThat(CaseLinks.in(desk.view(mo, kept).history())).isEmpty();
    assertThat(desk.waiting("mo").items().rows()).isEmpty();
    assertThat(done(join(mo, duplicate, List.of())).referrals().all()).hasSize(2);
  }

  @Test
  void a_typed_referral_joins_from_its_draft_and_waits_if_it_is_withdrawn() {
    desk.waitDays(3);
    var channel =
        new MemberReferralChannel(
            desk.caller(mo), desk.drafts, desk.casework.cases(), desk.casework.lists());
    var journey =
        new ReferralJourney(
            channel,
            ReferralForm.blank("appraisal", desk.caller(mo), Optional.empty()),
            "a".repeat(26),
            desk.casework.now());
    LocalDate received = LocalDate.of(2026, 6, 2);
    FormData answers = desk.answers("A burn.").with("basis", "report").with("happened", received);
    done(channel.save(journey.blank().type(), journey.id(), none -> answers.fields()));
    assertThat(html(journey.show("check", false, "")))
        .contains("add this referral to that case")
        .doesNotContain("open another review");
    journey.upload("next", Optional.of(textFile("Notes.txt", "Her notes.")));

    Response response =
        journey.whenComplete(
            form -> channel.join(journey.id(), form, choices().with("person-1", "SUBJECT")));

    assertThat(response.getLocation().getPath()).endsWith(kept);
    assertThat(added().received().day()).isEqualTo(received);
    assertThat(desk.casework.lists().cases(mo, "", 1).total()).isOne();
    assertThat(desk.filesOf(mo, kept)).hasSize(1);
    String reference = ((FurtherReferralEvent) added().entry().event()).referral();
    assertThat(search(mo, reference.toLowerCase(Locale.ROOT))).containsExactly(kept);

    withdraw();

    assertThat(search(mo, reference)).isEmpty();
    CaseView own = desk.accept(reference);
    assertThat(own.assessment().reviews().get(0).opened().day()).isEqualTo(received);
    assertThat(desk.filesOf(mo, own.reference())).hasSize(1);
  }

  @Test
  void a_typed_referral_is_checked_like_any_other() {
    var unknown = referral("nobody", "Nia Alder", "A burn.", List.of());
    assertRefused(
        joins.add(mo, new ReferralCommand.ReferIntoCase(unknown, kept, List.of(), List.of()), NOW),
        "nobody");
    assertThat(desk.view(mo, kept).referrals().all()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_new_relative_brings_the_households_address_unless_someone_is_at_risk(boolean warned) {
    var warning =
        new PublicReferralCommand.ContactWarning(
            "subject", false, Optional.empty(), Optional.of(true));
    CaseView view =
        done(
            joins.add(
                mo,
                new ReferralCommand.ReferIntoCase(
                    second(), kept, SAME_CHILD_AND_RELATIVE, warned ? List.of(warning) : List.of()),
                NOW));
    assertThat(view.family().relatives().get(0).address().isPresent()).isEqualTo(!warned);
  }

  @Test
  void a_public_one_is_found_by_its_reference() {
    String referral = desk.sent("A burn.");
    desk.waitDays(1);
    done(
        desk.execute(
            "mo",
            new AddReferral(
                referral,
                kept,
                List.of(
                    SAME_CHILD_AND_RELATIVE.get(0),
                    new PersonChoice(
                        "person-1",
                        PersonChoice.Place.SUBJECT,
                        Optional.empty(),
                        Optional.empty())),
                List.of())));
    assertThat(search(mo, referral)).containsExactly(kept);
  }

  @Test
  void one_that_changed_a_persons_details_is_withdrawn_with_a_reason() {
    String referral =
        done(desk.send(
                desk.answers("A burn.")
                    .with(ReferralFamilyForm.SUBJECT + "address", "9 Sloe Road")))
            .reference();
    desk.waitDays(1);
    done(
        desk.execute(
            "mo",
            new AddReferral(referral, kept, SAME_CHILD_AND_RELATIVE.subList(0, 1), List.of())));
    withdraw();
    assertThat(desk.waiting("mo").items().rows()).hasSize(1);
    assertThat(desk.view(mo, kept).history().toString()).contains("It is another child.");
  }

  @Test
  void a_case_is_still_found_by_a_date_of_birth_that_was_changed() {
    desk.onCase(
        mo, kept, new ReviewCommand.RecordFacts(Map.of("born", date(LocalDate.of(2018, 2, 3)))));
    assertThat(search(mo, "10/6/2019")).containsExactly(kept);
    assertThat(search(mo, "11/6/2019")).isEmpty();
    assertThat(search(mo, "Varga 10/6/2019")).isEmpty();
  }

  @Test
  void its_file_has_the_referrals_sender_and_date_and_a_later_file_has_its_own() throws Exception {
    String duplicate = deeRefers();
    done(
        desk.attachments.attach(
            mo, new AttachmentTarget.InCase(duplicate), textFile("Notes.txt", "Her notes."), NOW));
    done(join(mo, duplicate, List.of()));
    desk.waitDays(1);
    done(
        desk.attachments.attach(
            mo, new AttachmentTarget.InCase(kept), textFile("Plan.txt", "Our plan."), NOW));

    assertThat(desk.filesOf(mo, kept))
        .extracting(file -> file.name() + ": " + file.provenance())
        .satisfiesExactlyInAnyOrder(
            line -> assertThat(line).isEqualTo("Notes.txt: Sent by the referrer on 2 June 2026"),
            line -> assertThat(line).startsWith("Plan.txt: Attached by Mo, 4 June 2026"));
  }
}
