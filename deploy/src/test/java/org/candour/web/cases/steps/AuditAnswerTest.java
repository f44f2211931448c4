package org.candour.web.cases.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.RenderedPages.html;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Values.user;

import jakarta.ws.rs.core.Response;
import java.lang.reflect.Proxy;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.candour.application.assurance.scrutiny.ScrutinyAuditService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.ScrutinyAuditCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.policytext.TemplateParameters;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.config.TemplateCatalogue;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.demo.DemoFixture;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.HoldsSeat;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.scrutiny.SamplingFrame;
import org.candour.proof.ByteString;
import org.candour.web.common.form.FormData;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("Answering an audit")
class AuditAnswerTest {
  private static final String STEP = "audit-answered";

  @AutoClose private static final DemoFixture demo = DemoFixture.withPeople("kent", "mk-together");

  @Test
  void kents_chair_answers_every_recommendation_on_the_tasks_form() {
    TenantUser chair = user("kent", "steven-barnes");
    String audit = submitted(user("kent", "imran-qureshi"));
    StepController page = page(chair, audit);

    assertThat(html(page.form("", "", false)))
        .contains(
            "Record the reasons.",
            "name=\"what-1\"",
            "name=\"response-2\"",
            "value=\"county-council\"")
        .doesNotContain("name=\"start\"", "county-council/");
    assertThat(html(send(page, chair, audit, action("county-council"))))
        .contains("Recommendation 2 needs an action", "on the task’s form", "Change the form.")
        .doesNotContain("Actions and learning tab");
    assertThat(
            html(
                send(
                    page,
                    chair,
                    audit,
                    action("county-council").with("response-2", "NOT_ACCEPTED"))))
        .contains("Enter why recommendation 2 needs no action");
    assertThat(html(send(page, chair, audit, action("county-council").with("no-action-2", "No."))))
        .contains("Select the response to recommendation 2");
    assertThat(demo.view(chair, audit).assessment().plan().actions()).isEmpty();

    assertThat(send(page, chair, audit, declined(action("county-council"))).getStatus())
        .isEqualTo(303);

    assertThat(demo.view(chair, audit).assessment().plan().unanswered()).isEmpty();
    assertThat(demo.view(chair, audit).assessment().matter().orElseThrow().isFinished()).isTrue();
    assertThat(decline(chair, audit))
        .as("once the step is done")
        .asString()
        .contains("Only the business unit");
  }

  @Test
  void a_member_of_mks_board_answers_and_the_scrutineer_cannot() {
    answersForGroup(
        user("mk-together", "imran-qureshi"), user("mk-together", "helen-marsh"), "icb");
  }

  @Test
  void a_partner_under_the_template_answers_and_the_scrutineer_cannot() {
    PartnershipId partnership = new PartnershipId("northshire");
    LocalDate today = LondonTime.dayOf(DemoFixture.START);
    String policy =
        TemplateCatalogue.filled(
            TemplateCatalogue.current("children-and-adults").text(),
            new TemplateParameters(partnership, "Northshire", "england-and-wales", today));
    demo.installation.provision(partnership, ByteString.utf8(policy), DemoFixture.START);
    demo.provisioner.appoint(
        partnership,
        InstallationFixture.holders("council", "business-manager", "Ann Carter"),
        today);
    Map.<String, Holding>of(
            "ben",
            new HoldsPost("independent-scrutineer"),
            "cat",
            new HoldsSeat("safeguarding-partners", "local-authority"))
        .forEach(
            (name, holding) -> {
              TenantUser unit = user("northshire", "ann");
              demo.onPeople(unit, new PersonCommand.NamePerson(new PersonId(name), name));
              demo.appoint(unit, new PersonId(name), "council", holding, today);
            });

    answersForGroup(user("northshire", "ben"), user("northshire", "cat"), "council");
  }

  private static void answersForGroup(TenantUser scrutineer, TenantUser member, String agency) {
    String audit = submitted(scrutineer);
    assertThat(decline(scrutineer, audit)).asString().contains("Only the business unit");

    StepController page = page(member, audit);
    assertThat(html(page.form("", "", false))).contains("name=\"what-1\"", "name=\"response-2\"");
    assertThat(html(send(page, member, audit, declined(action(agency)).with("go", "save"))))
        .contains("2 recommendations and 1 action")
        .doesNotContain("needs an action");
  }

  private static Outcome<?> decline(TenantUser user, String audit) {
    return demo.casework
        .cases()
        .execute(
            user,
            audit,
            new ActionCommand.AnswerRecommendation(
                "recommendation-2",
                ActionPlanEvent.RecommendationAnswered.Response.MET_ANOTHER_WAY,
                Optional.of("It is in hand."),
                Optional.empty()),
            NOW);
  }

  private static String submitted(TenantUser scrutineer) {
    ScrutinyAuditService audits = demo.casework.scrutinyAudits();
    String audit =
        done(audits.begin(
                scrutineer, new ScrutinyAuditCommand.BeginScrutinyAudit("decision-audit"), NOW))
            .reference();
    SamplingFrame frame =
        new SamplingFrame(LocalDate.of(2015, 1, 1), LocalDate.of(2015, 1, 2), Optional.empty());
    long drawn =
        revision(
            scrutineer,
            audit,
            new ScrutinyAuditCommand.TakeScrutinySample(frame, 1, "seed", false));
    long saved =
        revision(
            scrutineer,
            audit,
            new ScrutinyAuditCommand.SaveScrutinyReport(
                "",
                "No case was decided.",
                List.of("Record the reasons.", "Meet weekly."),
                drawn,
                false));
    done(
        audits.execute(
            scrutineer, audit, new ScrutinyAuditCommand.SubmitScrutinyReport(saved), NOW));
    return audit;
  }

  private static long revision(TenantUser scrutineer, String audit, ScrutinyAuditCommand command) {
    return done(demo.casework.scrutinyAudits().execute(scrutineer, audit, command, NOW))
        .work()
        .orElseThrow()
        .revision();
  }

  private static FormData action(String agency) {
    return FormData.empty()
        .with("option", "answered")
        .with("recommendation", "recommendation-1")
        .with("what-1", "Change the form.")
        .with("measure-1", "Nine in ten give reasons.")
        .with("owner-1", agency)
        .with("by-1", LocalDate.of(2026, 9, 1));
  }

  private static FormData declined(FormData data) {
    return data.with("response-2", "NOT_ACCEPTED").with("no-action-2", "Monthly is enough.");
  }

  private static Response send(StepController page, TenantUser user, String audit, FormData data) {
    CaseView view = demo.view(user, audit);
    return page.attachAndRecord(
        view, data.with("seen", view.tag()).with("key", UUID.randomUUID().toString()), Map.of());
  }

  @SuppressWarnings("UnnecessaryAssignment") // no container injects the services
  private static StepController page(TenantUser user, String audit) {
    StepController page =
        new StepController() {
          {
            partnership = user.partnership().value();
            caseService = demo.casework.cases();
            review = REVIEW;
            step = STEP;
            reference = audit;
          }

          @Override
          protected TenantUser user() {
            return user;
          }

          @Override
          protected CaseView openCase() {
            return demo.view(user, audit);
          }
        };
    page.accessService = demo.casework.access();
    page.attachments = demo.attachments;
    page.email =
        new EmailAvailability(
            (Config)
                Proxy.newProxyInstance(
                    AuditAnswerTest.class.getClassLoader(),
                    new Class<?>[] {Config.class},
                    (config, method, arguments) -> Optional.empty()));
    page.act = "decide";
    return page;
  }
}
