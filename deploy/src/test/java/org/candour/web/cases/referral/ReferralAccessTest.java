package org.candour.web.cases.referral;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.publication.PublishingCase.done;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.referral.PublicReferralView;
import org.candour.application.cases.referral.ReferralInbox.Filter;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.PublicReferralCommand.AcceptReferral;
import org.candour.application.common.command.PublicReferralCommand.DeclineReferral;
import org.candour.application.common.command.PublicReferralCommand.EraseReferral;
import org.candour.application.common.command.PublicReferralCommand.HoldReferral;
import org.candour.application.common.command.PublicReferralCommand.RecordReferralConflict;
import org.candour.application.common.referral.ReferralAccess;
import org.candour.application.common.request.Caller;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.application.records.retention.RetentionView;
import org.candour.application.reporting.late.LateItem;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.common.Page;
import org.candour.web.common.form.FormData;
import org.candour.web.common.rendering.TemplateRenderer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("A referral that no case has yet")
class ReferralAccessTest {
  private static final PersonId SAM = new PersonId("sam");
  private static InstallationFixture installation;
  private final ReferralDesk desk = new ReferralDesk(installation);

  @BeforeAll
  static void start() throws Exception {
    installation = InstallationFixture.create();
  }

  @AfterAll
  static void stop() {
    installation.close();
  }

  private void onCase(CaseView view, AccessCommand command) {
    done(
        desk.casework
            .access()
            .execute(desk.user("mo"), view.reference(), command, CommandOptions.now()));
  }

  private Outcome<PublicReferralView> conflict(String by, String referral, String person) {
    return desk.execute(by, new RecordReferralConflict(referral, new PersonId(person), true));
  }

  private String page(String person, String referral) {
    return new TemplateRenderer()
        .render(
            "cases/referral/received.vm",
            Map.of(
                "page",
                Page.plain("Referral"),
                "csrf",
                Page.NO_FORM,
                "view",
                new ReceivedReferralPage(desk.view(person, referral), List.of(), true)));
  }

  private void assertClosedToSam(String referral) {
    assertThat(desk.tasks("sam")).isEqualTo(ReferralAccess.Tasks.NONE);
    for (Filter filter : Filter.values()) {
      assertThat(
              desk.casework
                  .referralInbox()
                  .list(desk.user("sam"), filter, 1)
                  .orElseThrow()
                  .items()
                  .total())
          .isZero();
    }
    assertThat(desk.casework.referralInbox().view(desk.user("sam"), referral)).isEmpty();
    assertThat(
            List.of(
                desk.decline("sam", "Junk.", referral),
                desk.execute("sam", new DeclineReferral(referral, "Junk.")),
                desk.execute("sam", new EraseReferral(referral, "Junk.")),
                desk.execute("sam", new RecordReferralConflict(referral, SAM, false))))
        .allMatch(Outcome.NotFound.class::isInstance);
  }

  @Test
  void is_closed_to_the_uncle_in_a_matching_case_and_so_is_the_case_that_it_opens() {
    onCase(desk.accept(desk.sent("A fall.")), new AccessCommand.DeclareConflict(SAM, "Her uncle."));
    String referral = desk.sent("A scald.");
    assertClosedToSam(referral);
    desk.waitDays(1);
    assertThat(desk.mail()).extracting(RenderedMail::address).doesNotContain("sam@example.org");
    assertThat(desk.casework.cases().view(desk.user("sam"), desk.accept(referral).reference()))
        .isEmpty();

    done(
        desk.send(
            desk.answers("A cut.")
                .with("fact-child-name", "Una Birch")
                .with("relative-1-name", "Vic Birch")));
    assertThat(desk.tasks("sam").toDecide()).hasSize(1);
  }

  @Test
  void follows_a_later_conflict_until_it_ends_although_the_name_is_erased() {
    CaseView view = desk.accept(desk.sent("A fall."));
    String referral =
        done(desk.send(desk.answers("A scald.").with("relative-1-name", "Vic Birch"))).reference();
    onCase(view, new AccessCommand.DeclareConflict(SAM, "Her uncle."));
    assertThat(desk.waiting("sam").items().rows()).isEmpty();
    done(
        desk.casework
            .cases()
            .execute(
                desk.user("mo"),
                view.reference(),
                new ErasureCommand.Erase(
                    List.of(new ErasureCommand.Erase.Answer(2, "child-name")), "Asked."),
                CommandOptions.now()));
    assertClosedToSam(referral);
    onCase(view, new AccessCommand.EndConflict(SAM, "A mistake."));
    assertThat(desk.view("sam", referral).sent()).isPresent();
  }

  @Test
  void points_out_a_member_and_gives_its_conflict_and_hold_to_the_case() {
    desk.onPeople(new PersonCommand.NamePerson(SAM, "Dr Sam Okoro"));
    String referral = desk.sent("She fell at Sam Okoro’s house.");
    assertThat(page("mo", referral)).contains("may name a member", "<li>Dr Sam Okoro");
    assertThat(conflict("eve", referral, "sam")).isInstanceOf(Outcome.Refused.class);
    assertThat(conflict("dee", referral, "dee")).isInstanceOf(Outcome.NotFound.class);
    done(conflict("mo", referral, "sam"));
    var hold = new HoldReferral(referral, true, "An inquest.");
    done(desk.execute("mo", hold));
    assertThat(desk.execute("mo", hold).toString()).contains("already under a legal hold");
    assertThat(page("mo", referral))
        .contains("End the conflict", "Lift the legal hold")
        .doesNotContain("may name");
    assertClosedToSam(referral);
    assertThat(held("sam")).isEmpty();
    assertThat(held("mo")).containsExactly("Referral " + referral);

    String reference = desk.accept(referral).reference();
    assertThat(held("mo")).containsExactly("Case " + reference);
    assertClosedToSam(referral);
  }

  private List<String> held(String person) {
    return desk.casework.retention().list(desk.user(person)).orElseThrow().held().stream()
        .map(RetentionView.Row::title)
        .toList();
  }

  @Test
  void is_not_left_unseen_when_the_whole_business_unit_is_conflicted() {
    desk.onPeople(
        new PersonCommand.NamePerson(new PersonId("eve"), "Eve", Optional.of("eve@example.org")));
    String referral = desk.sent("A fall.");
    done(conflict("mo", referral, "sam"));
    assertThat(done(conflict("mo", referral, "mo")).sent()).isEmpty();
    desk.waitDays(1);
    assertThat(desk.mail())
        .extracting(RenderedMail::address)
        .containsExactlyInAnyOrder(desk.address, "eve@example.org");
    assertThat(desk.tasks("eve").toRead()).containsExactly(referral);
    assertThat(page("eve", referral)).contains("A fall.", "No one in the business unit");

    done(conflict("eve", referral, "eve"));
    assertThat(desk.tasks("mo").needsColleague()).isTrue();
    desk.onPeople(ReferralDesk.holder("dee", "manager").toCommand(LocalDate.of(2026, 6, 1)));
    done(desk.execute("dee", new AcceptReferral(referral, Optional.empty())));
  }

  @Test
  void needs_a_second_person_to_erase_it_early_and_the_referrer_still_hears() {
    String referral = desk.sent("A fall.");
    var erase = new EraseReferral(referral, "Junk.");
    done(desk.decline("mo", "Junk.", referral));
    assertThat(desk.execute("mo", erase).toString()).contains("You declined", "Ask another member");
    done(conflict("mo", referral, "sam"));
    assertThat(page("mo", referral)).contains("add another person").doesNotContain("do-erase");
    done(desk.execute("mo", new RecordReferralConflict(referral, SAM, false)));
    done(desk.execute("sam", erase));

    assertThat(desk.mail().toString()).contains("We have declined");
    desk.casework.mail().purge(desk.partnership, Duration.ofDays(90));
    assertThat(desk.storedAddress(referral)).isEmpty();
  }

  @Test
  void from_a_signed_in_user_opens_a_case_with_the_conflicts_of_the_same_child() {
    onCase(desk.accept(desk.sent("A fall.")), new AccessCommand.DeclareConflict(SAM, "Her uncle."));
    FormData answers =
        desk.answers("A scald.").with("agency", "council").with("relative-1-name", "Vic Birch");
    CaseView same = refer(answers);
    CaseView namesake =
        refer(
            answers.with("fact-born", LocalDate.of(2015, 1, 1)).with("relative-1-name", "Una Elm"));

    assertThat(same.history()).noneMatch(entry -> entry.event() instanceof AccessEvent);
    assertThat(desk.casework.cases().view(desk.user("sam"), same.reference())).isEmpty();
    assertThat(desk.casework.cases().view(desk.user("sam"), namesake.reference())).isPresent();
    onCase(same, new AccessCommand.EndConflict(SAM, "Another child."));
    assertThat(desk.casework.cases().view(desk.user("sam"), same.reference())).isPresent();
  }

  private CaseView refer(FormData answers) {
    Caller director = desk.casework.partnerships().caller(desk.user("dee")).orElseThrow();
    ReferralForm form =
        ReferralForm.of(director.framework().pathway("appraisal").orElseThrow(), director, answers);
    return done(desk.casework.cases().refer(director.user(), form.command(), CommandOptions.now()));
  }

  @Test
  void a_waiting_referral_is_listed_as_late_once_its_first_limit_passes() {
    desk.changePolicy(
        "write: { duty: Report written, who: manager,",
        "write: { decision: Outcome, if they disagree: not set, options: { review: Review, stop: No review }, within: 5 days, of: referral, who: manager,");
    String reference = desk.sent("A fall.");
    assertThat(desk.casework.late().list(desk.user("mo")).orElseThrow().items()).isEmpty();

    desk.waitDays(10);

    assertThat(desk.casework.late().list(desk.user("mo")).orElseThrow().items())
        .map(LateItem::reference)
        .containsExactly(reference);
  }
}
