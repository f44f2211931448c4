package org.candour.web.work.worklist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.demo.DeathReviews.MANAGER;
import static org.candour.deploy.demo.DeathReviews.REVIEWER;
import static org.candour.deploy.demo.DeathReviews.SPECIALIST;

import java.util.List;
import org.candour.application.common.command.ContactCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.work.home.HomeToday;
import org.candour.deploy.RenderedPages;
import org.candour.deploy.demo.DeathReviews;
import org.candour.deploy.demo.DemoFixture;
import org.candour.deploy.fixture.Values;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("A family contact outside the business unit")
class FamilyContactHomeTest {
  private static final String OWED = "Contact is owed to the family";

  @AutoClose private final DemoFixture demo = DeathReviews.copy();

  private Document home(TenantUser user) {
    HomeToday view = demo.casework.home().today(user, false).orElseThrow();
    HomePage page = HomePage.of(view, List.of());
    return Jsoup.parse(
        RenderedPages.render(
            page.template(),
            Page.of(view.caller(), MenuSection.WORK, page.title()),
            user.equals(REVIEWER) ? ReviewerHomePage.of(page, view, List.of()) : page));
  }

  @Test
  void is_shown_what_is_owed_on_home_as_a_member_or_a_reviewer_until_they_are_replaced() {
    String reference = DeathReviews.meeting(demo, "");
    TenantUser member = Values.user("wrenfield", "dominic-achebe");
    demo.onCase(MANAGER, reference, new ContactCommand.ResumeContact());

    demo.onCase(MANAGER, reference, new ContactCommand.NameFamilyContact(member.person()));

    assertThat(home(member).text()).contains(OWED, reference).doesNotContain("You have no tasks");
    assertThat(home(REVIEWER).text()).doesNotContain(OWED);

    demo.onCase(MANAGER, reference, new ContactCommand.NameFamilyContact(REVIEWER.person()));

    assertThat(home(REVIEWER).select("#tasks").text())
        .contains(OWED, reference)
        .doesNotContain("Tasks will appear here");
    assertThat(home(member).text()).doesNotContain(OWED);
  }

  @Test
  void is_shown_what_is_owed_unless_contact_is_paused_and_the_unit_keeps_its_task() {
    String reference = DeathReviews.meeting(demo, "");
    String task = "Tell the family and invite them to contribute";
    demo.onCase(MANAGER, reference, new ContactCommand.NameFamilyContact(SPECIALIST.person()));
    assertThat(home(SPECIALIST).text()).contains("You have no tasks").doesNotContain(OWED, task);
    assertThat(DeathReviews.summary(demo, SPECIALIST, reference).text()).doesNotContain(OWED);

    demo.onCase(MANAGER, reference, new ContactCommand.ResumeContact());

    Document home = home(SPECIALIST);
    assertThat(home.text()).contains(OWED, task).doesNotContain("You have no tasks");
    assertThat(home.select("a[href$=" + reference + "/contacts]")).hasSize(1);
    assertThat(DeathReviews.summary(demo, SPECIALIST, reference).select("#todo").text())
        .contains(OWED, task)
        .doesNotContain("You have no tasks");
    assertThat(DeathReviews.summary(demo, REVIEWER, reference).text()).doesNotContain(OWED);
    assertThat(demo.view(MANAGER, reference).tasks())
        .anyMatch(shown -> shown.own() && shown.task().name().equals(task));
  }
}
