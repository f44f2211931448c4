package org.candour.deploy.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.LoadState;
import com.microsoft.playwright.options.SelectOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Fills in a referral, public or signed in, giving each answer on whichever page asks for it. */
public final class ReferralDriver {
  private final BrowserUser user;
  private final Map<String, String> unanswered;
  private final Consumer<String> press;

  /** Also invents an answer to each of the policy's other questions. */
  public static ReferralDriver answeringAll(BrowserUser user, Map<String, String> answers) {
    return new ReferralDriver(
        user,
        answers,
        button -> {
          user.answersTheRest();
          user.page().locator("select[name^='answer-']").all().stream()
              .filter(list -> list.inputValue().isEmpty())
              .forEach(list -> list.selectOption(new SelectOption().setIndex(1)));
          user.page()
              .locator(
                  "fieldset:has(button[value^='entry-']) input[name$='-none'], #answer-family-none")
              .all()
              .forEach(box -> box.check(new Locator.CheckOptions().setForce(true)));
          user.press(button);
        });
  }

  /**
   * Gives only these answers.
   *
   * @param answers by field name
   * @param press presses a button and waits for the next page
   */
  public ReferralDriver(BrowserUser user, Map<String, String> answers, Consumer<String> press) {
    this.user = user;
    this.unanswered = new TreeMap<>(answers);
    this.press = press;
  }

  /** Continues from the open page until it reaches this one, such as "family". */
  public void continueTo(String section) {
    continueUntil(page -> page.url().endsWith("/" + section));
  }

  public void continueUntil(Predicate<Page> arrived) {
    Page page = user.page();
    page.locator("button[name='go'], button[formaction], #send").first().waitFor();
    page.waitForLoadState(LoadState.DOMCONTENTLOADED);
    while (!arrived.test(page)) {
      String before = page.url();
      answerPage();
      press.accept("Continue");
      page.waitForURL(url -> !url.equals(before));
      assertThat(page.locator(".govuk-error-summary").allInnerTexts()).as(page.url()).isEmpty();
    }
  }

  /** Completes the remaining pages and sends the referral. */
  public void send() {
    continueTo("check");
    unanswered.remove("fact-subject"); // most types of review imply it
    assertThat(unanswered).as("answers that no page asked for").isEmpty();
    press.accept("Send the referral");
  }

  private void answerPage() {
    if (asks("subject-harm")) {
      combineHarm();
    }

    for (String name : List.copyOf(unanswered.keySet())) {
      Locator settled = user.page().locator("main input[type=hidden][name='" + name + "']");
      if (settled.count() > 0) {
        assertThat(settled.inputValue()).isEqualTo(unanswered.remove(name));
      } else if (asks(name)) {
        user.answer(name, unanswered.remove(name));
      }
    }
  }

  /** One question stands for these two facts. It comes first, because it reveals others. */
  private void combineHarm() {
    String died = unanswered.remove("fact-died");
    String harmed = unanswered.remove("fact-seriously-harmed");
    if ("yes".equals(died)) {
      user.answer("subject-harm", "died");
    } else if (died != null || harmed != null) {
      user.answer("subject-harm", "yes".equals(harmed) ? "harmed" : "neither");
    }
  }

  private boolean asks(String name) {
    return user.page().locator("main [name='" + name + "'], main [name='" + name + "-day']").count()
        > 0;
  }
}
