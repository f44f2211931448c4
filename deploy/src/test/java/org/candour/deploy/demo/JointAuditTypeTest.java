package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.assertRefused;
import static org.candour.deploy.fixture.Commands.done;

import java.util.Map;
import java.util.Optional;
import org.candour.application.assurance.scrutiny.JointAuditChoice;
import org.candour.application.assurance.scrutiny.JointDraw;
import org.candour.application.assurance.scrutiny.JointResult;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.deploy.RenderedPages;
import org.candour.web.assurance.scrutiny.JointChoicePage;
import org.candour.web.common.Page;
import org.candour.web.common.form.FormView;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("The type of a joint audit's part")
class JointAuditTypeTest {

  @AutoClose private final DemoFixture demo = DemoFixture.copyOf("mk-together");

  @Test
  void is_never_another_without_being_chosen() {
    JointAuditFixture fixture = new JointAuditFixture(demo);
    Optional<String> outcome = Optional.of("statutory-review");
    JointAuditChoice first = fixture.choice(outcome);
    JointAuditChoice.Candidate free = first.partnerships().get(0);
    assertThat(free.unavailable()).isEmpty();
    done(draw(fixture, first, free.types().get(0).id()));

    JointAuditChoice second = fixture.choice(outcome);
    assertThat(second.partnerships().get(0).types()).hasSize(1);
    assertRefused(
        draw(fixture, second, ""),
        "Select the type of audit",
        "“" + free.types().get(0).name() + "” is not available");
    assertThat(new JointChoicePage(second, "", Optional.empty()).rows().get(0))
        .satisfies(row -> assertThat(row.types()).hasSize(1))
        .satisfies(row -> assertThat(row.typeHint()).contains("must be submitted first"))
        .satisfies(
            row ->
                assertThat(row.toSubmit())
                    .singleElement()
                    .satisfies(
                        link -> {
                          String reference = row.candidate().toSubmit().get(0);
                          assertThat(row.typeHint()).contains(reference);
                          assertThat(link.href()).startsWith("/p/mk-together/").endsWith(reference);
                        }));
    assertThat(
            RenderedPages.render(
                "scrutiny/joint-choice.vm",
                Page.plain("Audit"),
                new JointChoicePage(second, "", Optional.empty()),
                FormView.empty()))
        .contains(">Open audit " + second.partnerships().get(0).toSubmit().get(0))
        .containsOnlyOnce("id=\"partnership\"")
        .contains("id=\"partnership-1\"", "for=\"partnership-1\"");
    assertThat(first.suggestedSize()).isEqualTo(free.eligible()).isLessThan(5);
    done(draw(fixture, second, free.types().get(1).id()));
  }

  private static Outcome<JointResult> draw(
      JointAuditFixture fixture, JointAuditChoice choice, String type) {
    return fixture
        .joint()
        .draw(
            JointAuditFixture.IMRAN,
            new JointDraw(
                choice.id(),
                JointAuditFixture.ALL,
                choice.figure().outcome(),
                Map.of("mk-together", type),
                1,
                false),
            CommandOptions.now());
  }
}
