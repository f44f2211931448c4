package org.candour.deploy.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.admin.PolicyEditingFixture.ANN;
import static org.candour.deploy.admin.PolicyEditingFixture.done;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.Casework;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.AgencyCommand;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.CaseMigrationCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.PolicyDraftCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.ReturnCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.policy.DraftView;
import org.candour.application.policy.casemigration.DryRunExecutor;
import org.candour.application.policy.casemigration.DryRunService;
import org.candour.config.form.EditablePolicy;
import org.candour.config.review.OrganisationMerge;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.criteria.Value;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.StepDeadline;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Merges an agency that owes a return, and follows that return to its new owner. */
@Tag("database")
class AgencyMergerTest {
  private static final PartnershipId NORTHSHIRE = new PartnershipId("northshire");
  private static final TenantUser AUTHOR = new TenantUser(NORTHSHIRE, ANN);
  private static final TenantUser HOSPITAL = new TenantUser(NORTHSHIRE, new PersonId("priya"));
  private static final TenantUser SCHOOL = new TenantUser(NORTHSHIRE, new PersonId("colin"));
  private static final LocalDate TODAY = LocalDate.of(2026, 12, 21);
  private static final String STEP = "returns";
  private static final String RETURNS =
      """
      returns:
        duty: Return sent
        who: each involved agency
        rule: NS-G-01
        asks: { what-is-known: { name: What is known, takes: text } }
        limits: [{ rule: NS-G-02, within: 15 working days, of: referral }]
      """;

  private static List<StepDeadline> owed(Casework casework, String reference) {
    return casework.cases().view(AUTHOR, reference).orElseThrow().assessment().open().stream()
        .filter(due -> due.step().equals(STEP) && due.agency().equals(Optional.of("schools")))
        .toList();
  }

  private static void appoint(Casework casework, TenantUser user, String agency) {
    PersonId person = user.person();
    done(
        casework
            .people()
            .execute(
                AUTHOR,
                new PersonCommand.NamePerson(person, person.value()),
                CommandOptions.now()));
    done(
        casework
            .people()
            .execute(
                AUTHOR,
                new AppointmentCommand.Appoint(
                    person, agency, new WorksFor(agency), TODAY, Optional.empty(), Map.of()),
                CommandOptions.now()));
  }

  private static String referAndAskSchools(Casework casework) {
    ReferralCommand.Refer referral =
        new ReferralCommand.Refer(
            "rapid-review", "council", Map.of("child-name", new Value.Text("Nia Alder")), Map.of());
    String reference =
        done(casework.cases().refer(AUTHOR, referral, CommandOptions.now())).reference();
    done(
        casework
            .cases()
            .execute(
                AUTHOR,
                reference,
                new AgencyCommand.NameAgencies("review-1", Set.of("schools")),
                CommandOptions.now()));
    return reference;
  }

  private static int publishMerger(PolicyEditingFixture office) {
    DraftView draft = office.begun(office.inForce());
    String text =
        new OrganisationMerge("schools", "hospitals")
            .applyTo(EditablePolicy.of(draft.policy().text()).orElseThrow(), "")
            .text();
    DraftView merged =
        office.draft(ANN, new PolicyDraftCommand.ReviseDraft(draft.draft().id(), 1, text, ""));
    return office.approved(merged, TODAY.plusDays(1)).version();
  }

  @Test
  void theSuccessorSendsTheReturnThatTheFormerAgencyOwed() throws Exception {
    try (InstallationFixture own = InstallationFixture.create()) {
      PolicyEditingFixture office =
          PolicyEditingFixture.begun(
              own, NORTHSHIRE.value(), PolicyEditingFixture.smallPolicy() + RETURNS.indent(6));
      Casework casework = office.casework();
      appoint(casework, HOSPITAL, "hospitals");
      appoint(casework, SCHOOL, "schools");
      String reference = referAndAskSchools(casework);
      int version = publishMerger(office);
      assertThat(
              casework
                  .access()
                  .execute(
                      AUTHOR,
                      reference,
                      new AccessCommand.TakePart(HOSPITAL.person(), "schools", true),
                      CommandOptions.now()))
          .isInstanceOf(Outcome.Refused.class);

      casework = office.later(1).casework();
      casework.trials().begin(AUTHOR, version);
      new DryRunExecutor(
              own.store(),
              new ReferenceDataCache(InstallationFixture.TEXTS),
              InstallationFixture.TEXTS,
              casework::now)
          .runNextBatch(AUTHOR.partnership(), 100);
      assertThat(
              casework.trials().view(AUTHOR, DryRunService.version(version)).orElseThrow().named())
          .contains(reference);
      done(
          casework
              .moves()
              .begin(
                  AUTHOR,
                  new CaseMigrationCommand.MoveCases(version, List.of(reference)),
                  CommandOptions.now()));
      casework.moves().migrateNextBatch(AUTHOR.partnership(), 10);

      assertThat(owed(casework, reference))
          .isNotEmpty()
          .allMatch(due -> due.responsiblePartyName().startsWith("Hospitals (formerly"));
      assertThat(casework.cases().view(SCHOOL, reference).orElseThrow().caller().agencies())
          .contains("hospitals");
      done(
          casework
              .access()
              .execute(
                  AUTHOR,
                  reference,
                  new AccessCommand.TakePart(HOSPITAL.person(), "schools", true),
                  CommandOptions.now()));
      assertThat(casework.returns().agency(HOSPITAL, reference, "review-1", STEP))
          .contains("schools");
      done(
          casework
              .returns()
              .execute(
                  HOSPITAL,
                  reference,
                  new ReturnCommand.SendReturn(
                      "review-1",
                      STEP,
                      "schools",
                      Optional.empty(),
                      Map.of("what-is-known", new Value.Text("Two visits.")),
                      casework
                          .returns()
                          .view(HOSPITAL, new ReturnLocator(reference, "review-1", STEP, "schools"))
                          .orElseThrow()
                          .seen()),
                  CommandOptions.now()));
      assertThat(owed(casework, reference)).isEmpty();
    }
  }
}
