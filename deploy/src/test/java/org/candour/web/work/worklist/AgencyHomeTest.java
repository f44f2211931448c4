package org.candour.web.work.worklist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.done;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.work.home.HomeToday;
import org.candour.deploy.RenderedPages;
import org.candour.deploy.demo.DemoFixture;
import org.candour.deploy.fixture.Values;
import org.candour.domain.criteria.Value;
import org.candour.domain.time.AtInstant;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("The Home of an agency contact")
class AgencyHomeTest {
  private static final TenantUser JOANNA = Values.user("kent", "joanna-reeve");

  @AutoClose private final DemoFixture demo = DemoFixture.withPeople("kent");

  private final String reference =
      demo.run(
          JOANNA.partnership(),
          DemoFixture.scriptWith(JOANNA.partnership(), "sister Poppy is a pupil"));

  private Document home() {
    HomeToday view = demo.casework.home().today(JOANNA, false).orElseThrow();
    HomePage page = HomePage.of(view, List.of());
    return Jsoup.parse(
        RenderedPages.render(
            page.template(), Page.of(view.caller(), MenuSection.WORK, page.title()), page));
  }

  private void send(String person, String agency) {
    Value text = new Value.Text("Nothing of note.");
    var sent =
        new ProgressCommand.DoStep(
            "review-1",
            "agency-summaries",
            Optional.of(agency),
            Optional.of("summary"),
            Map.of(
                "involvement",
                text,
                "summary-learning",
                text,
                "summary-action",
                text,
                "summary-recommendations",
                text));
    var options = CommandOptions.now().reportedAt(new AtInstant(demo.clock.instant()));
    done(demo.casework.cases().execute(Values.user("kent", person), reference, sent, options));
  }

  @Test
  void lists_only_her_own_agencys_return_and_names_the_contact_of_its_case() {
    String contact = demo.casework.home().contact(JOANNA, reference).orElseThrow().name();
    send("diane-whitlock", "kent-police");
    assertThat(home().select("#sent")).isEmpty();
    assertThat(home().select("h2:contains(Questions?)").eachText())
        .containsExactly("Questions? Ring " + contact);

    send("diane-whitlock", "org-1");
    assertThat(home().select("#sent")).as("before her declarations").isEmpty();
    var declared =
        new AccessCommand.MakeDeclarations(
            JOANNA.person(), Set.of("no-conflict", "confidentiality"));
    done(demo.casework.access().execute(JOANNA, reference, declared, CommandOptions.now()));

    assertThat(home().select("#sent li"))
        .singleElement()
        .satisfies(row -> assertThat(row.text()).contains(reference, "Sent 10 Jun"))
        .satisfies(row -> assertThat(row.select("a").attr("href")).endsWith("/cases/" + reference));
    assertThat(home().select("h2:contains(Questions?)").eachText())
        .containsExactly("Questions? Ring " + contact);

    var conflict = new AccessCommand.DeclareConflict(JOANNA.person(), "A neighbour.");
    done(demo.casework.access().execute(JOANNA, reference, conflict, CommandOptions.now()));
    assertThat(home().text()).doesNotContain(reference);
  }
}
