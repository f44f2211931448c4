package org.candour.web.letters;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.candour.casework.letters.Addressee;
import org.candour.casework.letters.LetterKind;
import org.candour.casework.letters.LettersView;
import org.candour.web.cases.CaseHead;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Link;

/** View model of the possible letter recipients for each review of a case. */
public record LettersPage(CaseHead head, List<OfReview> reviews) {

  /** The letters of one review. */
  public record OfReview(String type, List<Link> letters) {}

  static LettersPage of(LettersView view) {
    String base = CaseHead.address(view.inCase().caller(), view.inCase().reference());
    Map<String, OfReview> reviews = new LinkedHashMap<>();
    for (Addressee one : view.to()) {
      reviews
          .computeIfAbsent(
              one.review().review(),
              id -> new OfReview(one.review().type().name(), new ArrayList<>()))
          .letters()
          .add(link(one, base));
    }
    return new LettersPage(CaseHead.of(view.inCase(), "/letters"), List.copyOf(reviews.values()));
  }

  private static Link link(Addressee one, String base) {
    return Link.to(
        switch (one.kind()) {
          case NATIONAL -> "To the " + one.name();
          case REFERRER -> "To whoever referred it: " + one.name();
          case AGENCY -> "To " + one.name();
        },
        base
            + Addresses.of("reviews", one.review().review(), "letters", one.kind().code())
            + (one.kind() == LetterKind.AGENCY
                ? "?agency=" + Addresses.encoded(one.agency())
                : ""));
  }
}
