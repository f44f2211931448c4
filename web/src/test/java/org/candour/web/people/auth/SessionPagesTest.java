package org.candour.web.people.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.candour.application.people.auth.SavedForm;
import org.candour.application.people.auth.SessionLimits;
import org.candour.application.people.auth.SessionState;
import org.candour.application.people.auth.SessionState.Standing;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.http.LoginFailedException.Why;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.Page;
import org.candour.web.common.SessionExpiryView;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("The pages about a session")
class SessionPagesTest {
  private static final Instant NOW = Instant.parse("2026-03-16T10:00:00Z");
  private static final SessionLimits LIMITS =
      new SessionLimits(
          Duration.ofMinutes(30),
          Duration.ofHours(10),
          Duration.ofMinutes(5),
          Duration.ofMinutes(90));

  @Test
  void say_why_it_ended_and_what_became_of_a_form() {
    String kept = ended("kept");
    assertTrue(kept.contains("We have saved your answers"), kept);
    assertTrue(kept.contains("within 1 hour 30 minutes"), kept);
    assertTrue(kept.contains("30 minutes of inactivity, after 10 hours"), kept);
    assertTrue(kept.contains("href=\"/sign-in?to=/p/north/cases\""), kept);
    assertTrue(ended("files").contains("which files to choose again"), ended("files"));
    assertTrue(ended("lost").contains("could not save your answers"), ended("lost"));
    assertFalse(ended("").contains("saved"), ended(""));
  }

  private static String ended(String form) {
    return TestPageRenderer.page(
        "auth/ended.vm", Page.plain("Ended"), SessionEndedPage.of(LIMITS, "/p/north/cases", form));
  }

  @ParameterizedTest
  @EnumSource(Why.class)
  void explain_what_to_do_after_a_failed_sign_in(Why why) {
    SignInFailedPage page = SignInFailedPage.of(why);
    assertTrue(page.status() >= 400);
    String html = TestPageRenderer.page("auth/failed.vm", Page.plain(page.title()), page);
    assertTrue(html.contains("href=\"/sign-in\""), html);
  }

  @Test
  void say_whether_one_is_signed_out_everywhere() {
    Page frame = Page.plain("You have signed out");
    assertTrue(
        TestPageRenderer.page("auth/signed-out.vm", frame, false)
            .contains("signed out in every window"));
    assertTrue(
        TestPageRenderer.page("auth/signed-out.vm", frame, true).contains("did not respond"));
    assertTrue(
        TestPageRenderer.page("auth/leaving.vm", frame, "https://there.example/logout?a=1&b=2")
            .contains("href=\"https://there.example/logout?a=1&amp;b=2\""));
  }

  @Test
  void offer_a_saved_form_with_its_text_and_a_link_to_its_page() {
    SavedForm form =
        new SavedForm(
            new PartnershipId("north"),
            "an-id",
            NOW,
            NOW.plus(LIMITS.kept()),
            "/p/north/cases/R-1/reviews/review-1/steps/panel/do",
            "Panel",
            Map.of(
                "option", List.of("go on"),
                "answer-why", List.of("Some <words>"),
                "basis", List.of("act"),
                "what", List.of("Typed"),
                "to", List.of("review-1/panel"),
                "page-files", List.of("Notes <1>.pdf")));
    SavedFormsPage page = SavedFormsPage.of(List.of(form), "/p/north/work");
    assertEquals(
        "/p/north/cases/R-1/reviews/review-1/steps/panel/do?kept=an-id&option=go%20on&basis=act"
            + "&to=review-1%2Fpanel",
        page.forms().get(0).href());
    String html = TestPageRenderer.page("auth/kept.vm", Page.plain("Kept"), page);
    assertTrue(html.contains("Some &lt;words&gt;"), html);
    assertTrue(html.contains("<li>Notes &lt;1&gt;.pdf</li>"), html);
    assertTrue(html.contains("until 16 March 2026 at 11:30am"), html);
    assertFalse(html.contains("why=Some"), "no text in an address");
  }

  @Test
  void lead_back_to_the_part_of_a_policy_that_was_being_written() {
    SavedForm form =
        new SavedForm(
            new PartnershipId("north"),
            "an-id",
            NOW,
            NOW,
            "/p/north/policy/draft/text",
            "Draft as text",
            Map.of("what", List.of("policy"), "part", List.of("bodies"), "text", List.of("a: b")));
    assertEquals(
        "/p/north/policy/draft/text?kept=an-id&what=policy&part=bodies",
        SavedFormsPage.of(List.of(form), "/").forms().get(0).href());
  }

  @Test
  void say_when_it_ends_in_words_and_to_the_script_in_seconds() {
    SessionState presence =
        new SessionState(
            new PersonId("sam"), Standing.SIGNED_IN, NOW.plus(Duration.ofMinutes(30)), false);
    SessionExpiryView note = SessionExpiryView.of(presence, LIMITS, NOW);
    assertEquals(new SessionExpiryView(true, "10:30am", 1_800, 300, false), note);
  }
}
