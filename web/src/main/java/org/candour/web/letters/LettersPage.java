package org.candour.web.letters;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.candour.application.letters.Addressee;
import org.candour.application.letters.LetterKind;
import org.candour.application.letters.LettersView;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;

/** View model of the possible letter recipients for each review of a case. */
public record LettersPage(CaseHeader head, List<OfReview> reviews) {

  /** The letters of one review. */
  public record OfReview(String type, List<Link> letters) {}

  static LettersPage of(LettersView view) {
    String base = CaseHeader.url(view.inCase().caller(), view.inCase().reference());
    Map<String, OfReview> reviews = new LinkedHashMap<>();
    for (Addressee addressee : view.to()) {
      reviews
          .computeIfAbsent(
              addressee.review().review(),
              id -> new OfReview(addressee.review().type().name(), new ArrayList<>()))
          .letters()
          .add(link(addressee, base));
    }
    return new LettersPage(CaseHeader.of(view.inCase(), "/letters"), List.copyOf(reviews.values()));
  }

  private static Link link(Addressee addressee, String base) {
    return Link.to(
        switch (addressee.kind()) {
          case NATIONAL -> "To the " + addressee.name();
          case REFERRER -> "To whoever referred it: " + addressee.name();
          case AGENCY -> "To " + addressee.name();
        },
        base
            + Urls.of("reviews", addressee.review().review(), "letters", addressee.kind().code())
            + (addressee.kind() == LetterKind.AGENCY
                ? "?agency=" + Urls.encode(addressee.agency())
                : ""));
  }
}
