package org.candour.deploy.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FormData;
import com.microsoft.playwright.options.LoadState;
import com.microsoft.playwright.options.RequestOptions;
import com.microsoft.playwright.options.WaitForSelectorState;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.candour.deploy.launch.TestClock;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;

/** A page driver: a browser user who works through one partnership's pages, one form at a time. */
public record BrowserUser(Page page, String partnership) {
  private static final Locator.CheckOptions FORCED = new Locator.CheckOptions().setForce(true);

  /** One script, because a call to the browser for each field of a long form is slow. */
  private static final String ANSWER_THE_REST =
      """
      date => {
        const all = selector => [...document.querySelectorAll(selector)]
        const shown = field => field.checkVisibility({visibilityProperty: true})
        const blank = field => shown(field) && field.value === ''
        const fill = (field, value) => {
          field.value = value
          field.dispatchEvent(new Event('input', {bubbles: true}))
        }
        for (const radio of all('input[type=radio][name^=answer-]')) {
          if (radio.id === radio.name && shown(radio) && !all(`[name="${radio.name}"]:checked`).length) {
            radio.click()
          }
        }
        all('textarea[name^=answer-], input[type=text][name^=answer-]')
          .filter(field => blank(field) && !/-(day|month|year|time)$/.test(field.name))
          .forEach(field => fill(field, 'Invented words.'))
        for (const day of all('input[name^=answer-][name$=-day]').filter(blank)) {
          for (const part in date) {
            fill(all(`[name="${day.name.replace(/day$/, part)}"]`)[0], date[part])
          }
        }
      }
      """;

  /** Returns the date this many weekdays before today, in London. */
  public static LocalDate weekdaysAgo(int count) {
    LocalDate day = TestClock.today();
    for (int left = count; left > 0; ) {
      day = day.minusDays(1);
      left -= day.getDayOfWeek().compareTo(DayOfWeek.FRIDAY) > 0 ? 0 : 1;
    }
    return day;
  }

  /**
   * Signs in as another person, who sees only what their own posts and seats allow. The sign-in
   * form is sent without being drawn, which saves a page load.
   */
  public void signInAs(String name) {
    Element button =
        Jsoup.parse(page.request().get("/sign-in").text())
            .expectFirst("#all-users button:contains(" + name + ")");
    FormData form = FormData.create();
    button
        .closest("form")
        .select("input")
        .forEach(field -> form.set(field.attr("name"), field.val()));
    APIResponse response =
        page.request().post("/sign-in", RequestOptions.create().setForm(form).setMaxRedirects(0));
    assertEquals(303, response.status(), name);
    page.navigate(response.headers().get("location"));
  }

  public void open(String path) {
    assertEquals(200, page.navigate("/p/" + partnership + path).status(), path);
  }

  /** Follows the link for this act on this step, from the case's list of all steps. */
  public void choose(String aCase, String step, String act) {
    page.navigate(aCase + "/steps");
    page.locator(".cd-steps a[href$='/steps/" + step + "/" + act + "']").first().click();
    page.waitForURL(url -> url.contains("/steps/" + step + "/" + act));
  }

  /** Waits for the question and answers it, whatever its input type. */
  public void answer(String name, String value) {
    page.locator("main [name='" + name + "'], main [name='" + name + "-day']")
        .first()
        .waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.ATTACHED));
    page.waitForLoadState(LoadState.DOMCONTENTLOADED);
    Locator radio =
        page.locator("main input[type=radio][name='" + name + "'][value='" + value + "']");
    Locator select = page.locator("main select[name='" + name + "']");
    if (radio.count() > 0) {
      radio.first().check(FORCED);
    } else if (select.count() > 0) {
      select.selectOption(value);
    } else if (page.locator("main [name='" + name + "-day']").count() > 0) {
      date(name, LocalDate.parse(value));
    } else {
      page.locator("main [name='" + name + "']").fill(value);
    }
  }

  public void date(String name, LocalDate day) {
    page.locator("main [name='" + name + "-day']").fill(Integer.toString(day.getDayOfMonth()));
    page.locator("main [name='" + name + "-month']").fill(Integer.toString(day.getMonthValue()));
    page.locator("main [name='" + name + "-year']").fill(Integer.toString(day.getYear()));
  }

  /** Answers all remaining questions with the first option or a few words. */
  public void answersTheRest() {
    LocalDate day = weekdaysAgo(20);
    page.evaluate(
        ANSWER_THE_REST,
        Map.of("day", day.getDayOfMonth(), "month", day.getMonthValue(), "year", day.getYear()));
  }

  /** Says when it happened. A day before today makes it a report of a past event. */
  public void happened(LocalDate day) {
    Locator folded = page.locator("main details:not([open]):has([name=happened-day]) > summary");
    if (folded.count() > 0) {
      folded.last().click();
    }
    date("happened", day);
  }

  /** Presses a button and waits for the next page to load fully. */
  public void press(String button) {
    page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(button)).first().click();
    page.waitForLoadState(LoadState.DOMCONTENTLOADED);
  }

  /** Refers a case that was received some days ago and ends on the case page. */
  public String refers(String type, String agency, LocalDate received, Map<String, String> facts) {
    open("/refer/" + type);
    Map<String, String> answers =
        new HashMap<>(Map.of("agency", agency, "happened", received.toString()));
    facts.forEach((id, value) -> answers.put("fact-" + id, value));
    ReferralDriver.answeringAll(this, answers).send();
    assertShows("The review has started");
    return page.url().replaceAll("(/declare)?(\\?.*)?$", "");
  }

  /** Refers a seriously harmed adult to MK Together. */
  public String refersAdult(String name, LocalDate received) {
    return refers(
        "adult-rapid-review",
        "cnwl",
        received,
        Map.of(
            "subject", "adult",
            "subject-name", name,
            "abuse", "suspected",
            "died", "no",
            "seriously-harmed", "yes",
            "place", "our-area",
            "care-needs", "yes",
            "worked-together", "yes"));
  }

  /** Refers a seriously harmed child to Dudley, whose council knew a weekday earlier. */
  String refersChild(String name, int weekdaysAgo) {
    return refers(
        "child-rapid-review",
        "dudley-council",
        weekdaysAgo(weekdaysAgo),
        Map.of(
            "child-name", name,
            "council-aware", weekdaysAgo(weekdaysAgo + 1).toString(),
            "abuse", "suspected",
            "died", "no",
            "seriously-harmed", "yes",
            "looked-after", "no"));
  }

  /** Refers a near miss to Stockport. */
  public String refersNearMiss(String child, LocalDate born, LocalDate received) {
    String day = born.toString();
    Map<String, String> facts =
        Map.of("child-name", child, "born", day, "scr-likely", "no", "case-kind", "near-miss");
    return refers("case-referral", "education-service", received, facts);
  }

  /** Makes all the declarations required before the case is shown. */
  public void declares(String aCase) {
    page.navigate(aCase);
    assertShows("Confirm and continue");
    page.locator("input[name='declarations']").all().forEach(box -> box.check(FORCED));
    press("Confirm and continue");
    assertShows("Your declaration has been recorded");
  }

  /** Asserts that the URL shows the standard not-found page. */
  public void assertNotFound(String url) {
    assertEquals(404, page.navigate(url).status(), url);
    assertTrue(page.title().startsWith("Page not found"), page.title());
  }

  /** Completes a step of the case's only review. */
  public void does(String aCase, String step, LocalDate when) {
    does(aCase, step, "", when);
  }

  public void does(String aCase, String step, String option, LocalDate when) {
    // A step that requests returns is listed with the request form, so open its own form directly.
    page.navigate(aCase + "/reviews/review-1/steps/" + step + "/do");
    if (!option.isEmpty()) {
      answer("option", option);
    }
    answersTheRest();
    happened(when);
    press("Record");
    assertShows("Your changes have been recorded");
  }

  /**
   * Opens the form for a task that is normally completed by booking a meeting or sending its pack.
   */
  public void opensManualForm(String aCase, String step) {
    page.navigate(aCase + "/reviews/review-1/steps/" + step + "/do?manual=true");
  }

  /** Records that such a task was done outside the service. */
  public void doesManually(String aCase, String step, LocalDate when) {
    opensManualForm(aCase, step);
    answersTheRest();
    happened(when);
    press("Record");
    assertShows("Your changes have been recorded");
  }

  /** Starts a policy draft, setting aside any that is already open. */
  public void beginsDraft() {
    open("/policy/draft");
    if (page.locator("button:has-text('Set it aside')").count() > 0) {
      press("Set it aside");
      open("/policy/draft");
    }
    press("Start a draft");
  }

  /** Sets the policy text directly, because Chromium is very slow to type thousands of lines. */
  public void editsDraftText(UnaryOperator<String> edit) {
    Locator text = page.locator("#text");
    assertThat(text).isEditable(new LocatorAssertions.IsEditableOptions().setTimeout(60_000));
    page.waitForLoadState(LoadState.DOMCONTENTLOADED);
    text.evaluate("(field, value) => { field.value = value; }", edit.apply(text.inputValue()));
  }

  public void namesAgencies(String aCase, String... agencies) {
    page.navigate(aCase + "/reviews/review-1/agencies");
    for (String agency : agencies) {
      page.locator("input[name='agencies'][value='" + agency + "']").check(FORCED);
    }
    if (page.getByText("Your policy sets no deadline").count() > 0
        || page.getByText("only for the agencies that you are asking now").count() > 0) {
      date("due", weekdaysAgo(0).plusWeeks(4));
    }
    press("Request returns");
    assertShows("Returns requested");
  }

  /** Answers for the user's own agency on a step that each involved agency must answer. */
  public void answersForAgency(String aCase, String step, String option) {
    choose(aCase, step, "return");
    if (page.locator("[name='option'][type=radio]").count() > 0) {
      answer("option", option);
    }
    answersTheRest();
    press(page.getByText("Send reply").count() > 0 ? "Send reply" : "Send return");
    assertShows(" has been sent.");
  }

  /** Schedules a meeting for today with the decision on its agenda and ends on the meeting page. */
  public String schedulesMeeting(String aCase, String step) {
    return schedulesMeeting(aCase, step, weekdaysAgo(0), "0:01");
  }

  /** Schedules such a meeting for another day. */
  public String schedulesMeeting(String aCase, String step, LocalDate day, String time) {
    choose(aCase, step, "plan-meeting");
    Locator anew = page.locator("input[name='meeting'][value='new'][type=radio]");
    if (anew.count() > 0) {
      anew.check(FORCED);
    }
    date("starts", day);
    page.locator("[name='starts-time']").fill(time);
    press("Book the meeting");
    if (page.locator("#proposed").count()
        > 0) { // a warning about a Saturday or about the case's time limits
      press("Book the meeting");
    }
    assertShows("The case is on the agenda");
    return opensLatestMeeting(aCase);
  }

  /** Opens the case's item at its latest meeting, and returns the meeting's URL. */
  public String opensLatestMeeting(String aCase) {
    page.navigate(aCase + "/meetings");
    page.locator("main a[href*='/items/']").first().click();
    page.waitForURL("**/items/*");
    return page.url().replaceAll("/items/.*", "");
  }

  public void arrive(String meeting, String... people) {
    page.navigate(meeting);
    for (String person : people) {
      if (page.locator("[name='where-" + person + "']").count() == 0) {
        page.getByText("Add a deputy or guest").click();
        page.locator("[name='attendee']").selectOption(person);
        press("Add them");
      }
      answer("where-" + person, "room");
    }
    press("Save attendance");
    assertShows("Attendance has been saved");
  }

  /** Gives the chair to the first person to whom the page offers it. */
  public void assignsChair(String meeting) {
    page.navigate(meeting);
    page.locator("input[name='chair']").first().check(FORCED);
    press("Save attendance");
    assertShows("Attendance has been saved");
  }

  /** Selects this outcome for the next case on the agenda. */
  public void decides(String meeting, String option) {
    page.navigate(meeting);
    answer("option", option);
  }

  /** Records a disagreement on the next case on the agenda. */
  public void disagrees(String meeting) {
    page.navigate(meeting);
    answer("reason", "One of us sees it differently.");
    press("Record a disagreement");
    assertShows("The disagreement has been recorded");
  }

  public void allVoteFor() {
    page.locator("input[name^='vote-'][value='AYE']").all().forEach(v -> v.check(FORCED));
  }

  /** Asserts that the page contains the text, waiting because a long page loads in parts. */
  public void assertShows(String text) {
    // the page that a click leads to may still be loading
    assertThat(page.locator("main"))
        .containsText(
            text,
            new LocatorAssertions.ContainsTextOptions().setUseInnerText(true).setTimeout(60_000));
  }

  /** On a case's history, asserts that the page of one entry has the text, and then goes back. */
  public void assertAnEntryShows(String text) {
    assertShows("Newest first");
    String history = page.url();
    List<String> entries =
        page.locator(".cd-entries a:first-child").all().stream()
            .map(link -> link.getAttribute("href"))
            .toList();
    for (String entry : entries) {
      page.navigate(entry);
      if (page.locator("main").innerText().contains(text)) {
        page.navigate(history);
        return;
      }
    }
    throw new AssertionError("No entry shows: " + text);
  }
}
