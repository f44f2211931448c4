package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Commands.miltonKeynesReferral;
import static org.candour.deploy.fixture.Values.user;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.ActionCommand.AgreeActions.Agreed;
import org.candour.application.common.command.ActionReportCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ProposalCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.deploy.fixture.Concurrently;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("A proposed action")
class ProposedActionTest {
  private static final TenantUser MANAGER = user("mk-together", "grace-adeyemi");
  private static final TenantUser OWNER = user("mk-together", "colin-west");
  private static final CaseCommand ADOPT = new ProposalCommand.AdoptProposal("proposal-2");

  @AutoClose private static final DemoFixture demo = DemoFixture.withPeople("mk-together");

  private String reference;

  @BeforeEach
  void giveTheOwnerAnAddress() {
    demo.setEmail(MANAGER, OWNER.person(), "Colin West", "colin@example.org");
  }

  private void propose(
      String child, String recommendation, String how, String what, String measure) {
    reference = demo.refer(MANAGER, miltonKeynesReferral(child)).reference();
    Agreed action =
        new Agreed(
            what,
            "cnwl",
            Optional.of(OWNER.person()),
            demo.clock.today().plusDays(30),
            Optional.of(measure),
            Optional.empty());
    demo.onCase(
        MANAGER,
        reference,
        new ProposalCommand.ProposeActions(
            REVIEW,
            Optional.empty(),
            Optional.of(recommendation),
            List.of(action),
            Optional.of(how)));
  }

  private void propose(String child) {
    propose(child, "Train staff.", "By a course.", "Run a course.", "Forty attend.");
  }

  private List<RenderedMail> mailToOwner() {
    demo.advance(Duration.ofHours(1));
    return demo.mail(MANAGER.partnership()).stream()
        .filter(mail -> mail.person().equals(OWNER.person()))
        .toList();
  }

  private void assertFoundUntilErased(String... names) {
    for (String name : names) {
      assertThat(demo.recordsAbout(MANAGER, name)).as(name).hasSize(1);
      demo.eraseText(MANAGER, reference, name);
      assertThat(demo.recordsAbout(MANAGER, name)).as(name).isEmpty();
      assertThat(List.copyOf(demo.view(MANAGER, reference).history()).toString())
          .doesNotContain(name);
    }
  }

  @Test
  void is_emailed_to_its_owner_only_once_it_is_adopted() {
    mailToOwner();
    propose("Ansel Marlowe");
    assertThat(mailToOwner()).isEmpty();

    demo.onCase(MANAGER, reference, ADOPT);
    assertThat(mailToOwner()).singleElement().asString().contains(reference);
  }

  @Test
  void is_added_once_when_two_requests_adopt_it_at_once() throws Exception {
    propose("Perrin Oakhollow");
    Callable<Outcome<CaseView>> adopt = () -> demo.attempt(MANAGER, reference, ADOPT);

    assertThat(Concurrently.call(List.of(adopt, adopt)))
        .filteredOn(Outcome.Refused.class::isInstance)
        .singleElement()
        .asString()
        .contains("already been adopted");
    assertThat(demo.view(MANAGER, reference).assessment().plan().actions()).hasSize(1);
  }

  @Test
  void is_found_and_erased_with_its_recommendation_even_after_removal() {
    propose(
        "Wren Halloway",
        "Thank Zelda Quorn.",
        "Write to Yorick Pellam.",
        "Ring Hesper Dunnock.",
        "Ask Tancred Voyle.");
    demo.onCase(MANAGER, reference, new ProposalCommand.RemoveProposal("proposal-2"));

    assertFoundUntilErased("Zelda Quorn", "Yorick Pellam", "Hesper Dunnock", "Tancred Voyle");
  }

  @Test
  void has_a_request_for_more_time_and_its_refusal_found_and_erased() {
    propose("Tobin Ashgrove");
    demo.onCase(MANAGER, reference, ADOPT);
    var request =
        new ActionReportCommand.RequestActionTime(
            "action-1", demo.clock.today().plusDays(60), "Isolde Farrant is away.");
    done(demo.casework.actions().report(OWNER, reference, request, NOW));
    demo.onCase(
        MANAGER, reference, new ActionCommand.DeclineActionTime("action-1", "Ask Barnaby Crake."));

    assertFoundUntilErased("Isolde Farrant", "Barnaby Crake");
  }
}
