package org.candour.web.cases.returns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.ws.rs.NotFoundException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.AgencyCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.fixture.TestNode;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.criteria.Value;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.proof.ByteString;
import org.candour.web.common.error.ClosedCaseException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("A return whose case has closed")
@SuppressWarnings("UnnecessaryAssignment") // no container injects the services
class MissingReturnTest {
  private static final PartnershipId NORTH = new PartnershipId("north-returns");
  private static final Instant START = Instant.parse("2026-06-01T09:00:00Z");
  private static final String STEP =
      "returns: { duty: Return sent, who: each involved agency, rule: NS-G-01, asks: { known: { name: What is known, takes: text } } }";

  @AutoClose private final InstallationFixture installation = InstallationFixture.create();
  private final TestNode node = new TestNode(installation, START);
  private final TenantUser manager = user("mo");

  private static TenantUser user(String person) {
    return new TenantUser(NORTH, new PersonId(person));
  }

  /**
   * Returns a case in which Olu owes the police's return. Pat has a conflict of interest, and Kit
   * no part in it.
   */
  private String askPolice() {
    String policy =
        InstallationFixture.policy("referral", NORTH.value())
                .replace("agencies:\n", "agencies:\n  fire: { name: Northshire Fire }\n")
            + STEP.indent(6);
    installation.provision(NORTH, ByteString.utf8(policy), START);
    LocalDate today = node.clock.today();
    node.provisioner.appoint(NORTH, InstallationFixture.holders("council", "manager", "Mo"), today);
    Map.of("olu", "police", "pat", "police", "kit", "fire")
        .forEach(
            (name, agency) -> {
              node.onPeople(manager, new PersonCommand.NamePerson(new PersonId(name), name));
              node.appoint(manager, new PersonId(name), agency, new WorksFor(agency), today);
            });
    String reference =
        node.refer(
                manager,
                new ReferralCommand.Refer(
                    "appraisal",
                    "council",
                    Map.of("child-name", new Value.Text("Nia Alder")),
                    Map.of("what-happened", new Value.Text("A fall."))))
            .reference();
    node.onCase(manager, reference, new AgencyCommand.NameAgencies("review-1", Set.of("police")));
    node.onAccess(
        manager,
        reference,
        new AccessCommand.AddRepresentative(new PersonId("olu"), "police", false));
    node.declareConflict(manager, reference, new PersonId("pat"));
    return reference;
  }

  private ReturnController page(String person, String inCase) {
    return new ReturnController() {
      {
        reference = inCase;
        review = "review-1";
        step = "returns";
        agency = "police";
        caseService = node.casework.cases();
        returnService = node.casework.returns();
      }

      @Override
      protected TenantUser user() {
        return MissingReturnTest.user(person);
      }
    };
  }

  @Test
  void says_so_to_its_agency_and_to_no_one_without_access() {
    String reference = askPolice();
    assertThat(
            node.casework
                .returns()
                .view(user("olu"), new ReturnLocator(reference, "review-1", "returns", "police")))
        .isPresent();

    node.onCase(manager, reference, new ReviewCommand.VoidCase(Optional.empty(), "Sent twice."));

    assertThatThrownBy(page("olu", reference)::form).isInstanceOf(ClosedCaseException.class);
    assertThatThrownBy(page("pat", reference)::form).isExactlyInstanceOf(NotFoundException.class);
    assertThatThrownBy(page("kit", reference)::form).isExactlyInstanceOf(NotFoundException.class);
    assertThatThrownBy(page("kit", "XX-1")::form).isExactlyInstanceOf(NotFoundException.class);
  }
}
