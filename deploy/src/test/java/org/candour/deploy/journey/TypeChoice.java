package org.candour.deploy.journey;

import java.net.URI;
import java.util.Optional;
import org.jsoup.nodes.Element;

/** Finds a type of review by its name, on the pages that start a referral. */
record TypeChoice(String type) {
  /**
   * Returns the answer to the public form's first question that leads to the type, which is blank
   * if it asks none. Empty if the public form does not offer the type.
   */
  Optional<String> publicTopic(URI form) {
    Browser browser = new Browser();
    Page first = browser.open(form);
    if (isOffered(first)) {
      return Optional.of("");
    }
    return first.shown("form[method=get] input[type=radio]").stream()
        .map(Question::labelOf)
        .filter(topic -> isOffered(browser.use(chooseTopic(first, topic))))
        .findFirst();
  }

  /** Takes a referrer to the first section of the type's form. */
  void make(Visit referrer, String topic) {
    if (!topic.isEmpty()) {
      referrer.follow(chooseTopic(referrer.page(), topic));
    }
    linkOn(referrer.page()).ifPresent(referrer::follow);
  }

  private static Element chooseTopic(Page page, String topic) {
    Element button = page.greenButtons().get(0);
    Question about = Form.of(button).questions().get(0);
    about.options().stream()
        .filter(one -> Question.labelOf(one).equals(topic))
        .forEach(about::choose);
    return button;
  }

  /** Where there is only one type, its form opens at once. */
  private boolean isOffered(Page page) {
    return linkOn(page).isPresent()
        || page.shown("form[method=post] b").stream()
            .anyMatch(name -> name.text().equals(type + "."));
  }

  private Optional<Element> linkOn(Page page) {
    return page.shown(".cd-rows > li a").stream()
        .filter(link -> link.text().equals(type))
        .findFirst();
  }
}
