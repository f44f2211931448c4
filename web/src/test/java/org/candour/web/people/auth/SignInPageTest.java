package org.candour.web.people.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.work.worklist.TaskCounts;
import org.candour.config.BundledFrameworks;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.http.DemoSignIns.Person;
import org.candour.http.DemoSignIns.Role;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.Page;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The sign-in page")
class SignInPageTest {
  private static final List<Person> PEOPLE =
      List.of(
          new Person("a", "Ann O'Neill", "Business manager", "north", "Northshire"),
          new Person("b", "Bob", "Police", "south", "Southshire"),
          new Person("c", "Cy", "Health", "north", "Northshire"));

  @Test
  void lists_the_demo_users_by_partnership() {
    SignInPage page =
        SignInPage.of(
            PEOPLE,
            List.of(new Role("Police lead", "b", "south", "has a return to send.", "request", "")),
            List.of(),
            "/",
            false);
    assertEquals(2, page.groups().size());
    String html = TestPageRenderer.page("auth/demo.vm", Page.plain("Sign in"), page);
    assertThat(html)
        .contains(
            "<b>Bob</b> has a return to send.",
            "Try it as Bob",
            "href=\"/public/south/refer\"",
            "Information request",
            "Show all 3 demo users");
    assertThat(Jsoup.parse(html).select("section.cd-card"))
        .hasSize(2)
        .allSatisfy(card -> assertThat(card.select(".cd-role__picture svg")).hasSize(1));
    assertTrue(html.contains("Ann O&#39;Neill"), html);
  }

  @Test
  void compares_the_rules_of_the_frameworks_and_says_where_one_sets_none() {
    List<Framework> frameworks =
        Stream.of("mk-together", "dudley", "stockport", "kent")
            .map(id -> BundledFrameworks.framework(new PartnershipId(id)))
            .toList();
    SignInPage page = SignInPage.of(PEOPLE, List.of(), frameworks, "/", false);

    String html = TestPageRenderer.page("auth/demo.vm", Page.plain("Sign in"), page);

    assertThat(Jsoup.parse(html).select("tbody tr").eachText())
        .satisfiesExactly(
            mk ->
                assertThat(mk)
                    .containsSubsequence(
                        "Local Case Review Panel",
                        "Not set",
                        "Local: 12 working days",
                        "National: 15 working days after the referral was received"),
            dudley ->
                assertThat(dudley)
                    .containsSubsequence(
                        "Rapid Review meeting",
                        "the police",
                        "15 working days after the local authority became aware"),
            stockport ->
                assertThat(stockport)
                    .containsSubsequence(
                        "Learning and Improvement Panel",
                        "decides what level",
                        "Not set",
                        "10 weeks",
                        "Assumed:",
                        "ten weeks"),
            itsChair ->
                assertThat(itsChair)
                    .containsSubsequence(
                        "Independent Chair",
                        "On a recommendation from",
                        "Service Director",
                        "final decision",
                        "Does not apply",
                        "The policy does not set a deadline"),
            kent ->
                assertThat(kent)
                    .containsSubsequence(
                        "Rapid Review Group",
                        "Not set",
                        "Local: Working day 14, where day 1 is when the notification was received",
                        "National: Working day 15",
                        "to send the outcome to the national Panel")
                    .doesNotContain("Assumed:", "recommendation"));
    assertThat(Jsoup.parse(html).select("tbody tr:first-child li")).hasSize(2);
  }

  @Test
  void sends_people_to_the_sign_in_of_their_organisation_and_on_to_where_they_were_going() {
    String html =
        TestPageRenderer.page(
            "auth/sign-in.vm",
            Page.plain("Sign in"),
            SignInPage.of(List.of(), List.of(), List.of(), "/p/north/cases", true));
    assertTrue(html.contains("Sign in with your organisation’s account"), html);
    assertTrue(html.contains("href=\"/sign-in/go?to=/p/north/cases\""), html);
  }

  @Test
  void says_so_when_browser_sign_in_is_unavailable() {
    String html =
        TestPageRenderer.page(
            "auth/sign-in.vm",
            Page.plain("Sign in"),
            SignInPage.of(List.of(), List.of(), List.of(), "/", false));
    assertTrue(html.contains("has not been set up"), html);
  }

  @Test
  void lets_those_who_serve_several_choose() {
    Page frame = Page.plain("Choose");
    List<HomePageController.Choice> links =
        List.of(
            new HomePageController.Choice(
                "Northshire",
                "/p/north/work",
                new TaskCounts(4, false, 1, 0, Optional.of(LocalDate.of(2027, 4, 13)))));
    assertThat(
            TestPageRenderer.page(
                "auth/choose.vm", frame, new HomePageController.Choices(links, true, true)))
        .containsSubsequence("/p/north/work", "4 tasks. Next due", "13 Apr", "1 overdue");
    assertTrue(
        TestPageRenderer.page(
                "auth/choose.vm", frame, new HomePageController.Choices(List.of(), false, false))
            .contains("do not have a role"));
    assertTrue(TestPageRenderer.page("auth/accessibility.vm", frame, "").contains("2.2"));
  }
}
