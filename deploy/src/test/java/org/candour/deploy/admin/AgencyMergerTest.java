package org.candour.deploy.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.admin.PolicyEditingFixture.ANN;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.childReferral;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Commands.nameAgency;
import static org.candour.deploy.fixture.Values.words;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.CaseMigrationCommand;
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
import org.candour.deploy.fixture.CaseworkFixture;
import org.candour.domain.body.appointment.WorksFor;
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

  private static List<StepDeadline> owed(CaseworkFixture office, String reference) {
    return office.view(AUTHOR, reference).assessment().open().stream()
        .filter(due -> due.step().equals(STEP) && due.agency().equals(Optional.of("schools")))
        .toList();
  }

  private static void appoint(CaseworkFixture office, TenantUser user, String agency) {
    PersonId person = user.person();
    office.onPeople(AUTHOR, new PersonCommand.NamePerson(person, person.value()));
    office.appoint(AUTHOR, person, agency, new WorksFor(agency), TODAY);
  }

  private static String referAndAskSchools(CaseworkFixture office) {
    ReferralCommand.Refer referral = childReferral("rapid-review", "Nia Alder");
    String reference = office.refer(AUTHOR, referral).reference();
    office.onCase(AUTHOR, reference, nameAgency("schools"));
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
      appoint(office, HOSPITAL, "hospitals");
      appoint(office, SCHOOL, "schools");
      String reference = referAndAskSchools(office);
      int version = publishMerger(office);
      assertThat(
              casework
                  .access()
                  .execute(
                      AUTHOR,
                      reference,
                      new AccessCommand.AddRepresentative(HOSPITAL.person(), "schools", true),
                      NOW))
          .isInstanceOf(Outcome.Refused.class);

      office = office.later(1);
      casework = office.casework();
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
                  AUTHOR, new CaseMigrationCommand.MigrateCases(version, List.of(reference)), NOW));
      casework.moves().migrateNextBatch(AUTHOR.partnership(), 10);

      assertThat(owed(office, reference))
          .isNotEmpty()
          .allMatch(due -> due.responsiblePartyName().startsWith("Hospitals (formerly"));
      assertThat(office.view(SCHOOL, reference).caller().agencies()).contains("hospitals");
      office.onAccess(
          AUTHOR,
          reference,
          new AccessCommand.AddRepresentative(HOSPITAL.person(), "schools", true));
      assertThat(casework.returns().agency(HOSPITAL, reference, REVIEW, STEP)).contains("schools");
      done(
          casework
              .returns()
              .execute(
                  HOSPITAL,
                  reference,
                  new ReturnCommand.SendReturn(
                      REVIEW,
                      STEP,
                      "schools",
                      Optional.empty(),
                      Map.of("what-is-known", words("Two visits.")),
                      casework
                          .returns()
                          .view(HOSPITAL, new ReturnLocator(reference, REVIEW, STEP, "schools"))
                          .orElseThrow()
                          .seen()),
                  NOW));
      assertThat(owed(office, reference)).isEmpty();
    }
  }
}
