package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.Casework;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.CaseMigrationCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PolicyDraftCommand;
import org.candour.application.common.command.PolicyVersionCommand;
import org.candour.application.common.command.ReturnCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.policy.DraftView;
import org.candour.application.policy.VersionView;
import org.candour.application.policy.casemigration.DryRunExecutor;
import org.candour.application.policy.casemigration.DryRunService;
import org.candour.config.form.EditablePolicy;
import org.candour.config.review.OrganisationMerge;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.domain.criteria.Value;
import org.candour.engine.assessment.StepDeadline;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Merges a demo agency that owes a return, and follows that return to its new owner. */
@Tag("database")
class AgencyMergerTest {
  private static final TenantUser AUTHOR = ReportingFixture.user("mk-together", "grace-adeyemi");
  private static final TenantUser APPROVER = ReportingFixture.user("mk-together", "martin-ellery");
  private static final TenantUser HOSPITAL = ReportingFixture.user("mk-together", "priya-nair");
  private static final TenantUser TRUST = ReportingFixture.user("mk-together", "colin-west");
  private static final String STEP = "agency-information";

  private static <T> T done(Outcome<T> outcome) {
    assertThat(outcome).isInstanceOf(Outcome.Done.class);
    return ((Outcome.Done<T>) outcome).result();
  }

  private static List<StepDeadline> owed(Casework casework, String reference) {
    return casework.cases().view(AUTHOR, reference).orElseThrow().assessment().open().stream()
        .filter(due -> due.step().equals(STEP) && due.agency().equals(Optional.of("cnwl")))
        .toList();
  }

  private static int publishMerger(Casework casework) {
    DraftView draft =
        done(
            casework
                .drafts()
                .execute(
                    AUTHOR,
                    new PolicyDraftCommand.BeginDraft(Optional.empty(), Optional.empty()),
                    CommandOptions.now()));
    String text =
        new OrganisationMerge("cnwl", "mkuh")
            .applyTo(EditablePolicy.of(draft.policy().text()).orElseThrow(), "")
            .text();
    done(
        casework
            .drafts()
            .execute(
                AUTHOR,
                new PolicyDraftCommand.ReviseDraft(draft.draft().id(), 1, text, ""),
                CommandOptions.now()));
    VersionView sent =
        done(
            casework
                .versions()
                .execute(
                    AUTHOR,
                    new PolicyVersionCommand.SendDraft(
                        draft.draft().id(), 2, ReportingFixture.TODAY.plusDays(1), "A merger."),
                    CommandOptions.now()));
    done(
        casework
            .versions()
            .execute(
                APPROVER,
                new PolicyVersionCommand.ApproveVersion(sent.version(), sent.sha256()),
                CommandOptions.now()));
    return sent.version();
  }

  @Test
  void theSuccessorSendsTheReturnThatTheFormerAgencyOwed() throws Exception {
    try (ReportingFixture fixture = new ReportingFixture("mk-together")) {
      Casework casework = fixture.casework;
      String reference =
          casework.lists().owedBy(AUTHOR, Set.of("agency:cnwl")).stream()
              .map(row -> row.reference())
              .filter(found -> !found.isEmpty() && !owed(casework, found).isEmpty())
              .findFirst()
              .orElseThrow();
      int version = publishMerger(casework);
      assertThat(
              casework
                  .access()
                  .execute(
                      AUTHOR,
                      reference,
                      new AccessCommand.TakePart(HOSPITAL.person(), "cnwl", true),
                      CommandOptions.now()))
          .isInstanceOf(Outcome.Refused.class);

      fixture.advance(Duration.ofDays(1));
      casework.trials().begin(AUTHOR, version);
      new DryRunExecutor(
              fixture.installation.store(),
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
          .allMatch(
              due ->
                  due.responsiblePartyName()
                      .startsWith("Milton Keynes University Hospital (formerly"));
      assertThat(casework.cases().view(TRUST, reference).orElseThrow().caller().agencies())
          .contains("mkuh");
      done(
          casework
              .access()
              .execute(
                  AUTHOR,
                  reference,
                  new AccessCommand.TakePart(HOSPITAL.person(), "cnwl", true),
                  CommandOptions.now()));
      assertThat(casework.returns().agency(HOSPITAL, reference, "review-1", STEP)).contains("cnwl");
      done(
          casework
              .returns()
              .execute(
                  HOSPITAL,
                  reference,
                  new ReturnCommand.SendReturn(
                      "review-1",
                      STEP,
                      "cnwl",
                      Optional.of("return"),
                      Map.of("what-is-known", new Value.Text("Two visits.")),
                      casework
                          .returns()
                          .view(HOSPITAL, new ReturnLocator(reference, "review-1", STEP, "cnwl"))
                          .orElseThrow()
                          .seen()),
                  CommandOptions.now()));
      assertThat(owed(casework, reference)).isEmpty();
    }
  }
}
