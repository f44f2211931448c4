package org.candour.application.meetings.packs;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.meetings.MeetingView;
import org.candour.document.write.pdf.Booklet.Place;
import org.candour.document.write.pdf.FrontSection;
import org.candour.document.write.pdf.FrontSection.Line;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.meetings.MeetingDetails;
import org.candour.engine.meetings.MeetingStatus;

/**
 * The front sheet of a pack, as one user may read it. It is built on demand, because it needs each
 * case assessed as it was when the pack was created.
 */
final class FrontSheet {
  /** A meeting's current time and place, and the earlier status that gives its chair. */
  record Meeting(MeetingView current, MeetingStatus whenPacked) {}

  private final Optional<Meeting> meeting;
  private final List<PackContent.Review> reviews;
  private final IdentityHashMap<PackContent.Review, Optional<CaseFrontSheet>> built =
      new IdentityHashMap<>();

  FrontSheet(Optional<Meeting> meeting, List<PackContent.Review> reviews) {
    this.meeting = meeting;
    this.reviews = List.copyOf(reviews);
  }

  /** Reads the cases now, so that the sections can be had outside the transaction. */
  void load() {
    reviews.forEach(this::sheetOf);
  }

  private Optional<CaseFrontSheet> sheetOf(PackContent.Review review) {
    return built.computeIfAbsent(review, unused -> review.frontSheet().get());
  }

  /**
   * Returns the meeting, then each review of which the user may read something in this pack. Packs
   * that were laid out without a front sheet have no room for one.
   */
  List<FrontSection> sections(PackLayout layout) {
    if (!layout.hasFrontSheet()) {
      return List.of();
    }
    Map<String, Place> places =
        layout.slots().stream()
            .collect(
                Collectors.toMap(
                    PackLayout.Slot::key, PackLayout.Slot::place, (first, same) -> first));
    List<FrontSection> sections = new ArrayList<>();
    meeting.map(FrontSheet::ofMeeting).ifPresent(sections::add);
    reviews.stream()
        .filter(
            review -> review.parts().stream().map(PackedPart::key).anyMatch(places::containsKey))
        .flatMap(review -> sheetOf(review).stream())
        .forEach(sheet -> sections.addAll(sheet.sections(places)));
    return sections;
  }

  /** Names each agency whose return has not been received, with the case if there are several. */
  List<String> missingReturns() {
    List<String> missing = new ArrayList<>();
    for (CaseFrontSheet sheet :
        reviews.stream().flatMap(review -> sheetOf(review).stream()).toList()) {
      String inCase = reviews.size() > 1 ? " (" + sheet.view().reference() + ")" : "";
      sheet.missingReturns().forEach(agency -> missing.add(agency + inCase));
    }
    return missing;
  }

  private static FrontSection ofMeeting(Meeting meeting) {
    MeetingView view = meeting.current();
    MeetingDetails details = view.details();
    List<Line> lines = new ArrayList<>();
    lines.add(new Line("Group", view.status().bodyName()));
    String until =
        details.minutes().isEmpty()
            ? ""
            : " to " + LondonTime.formatTime(details.end(view.status().startsAt().start()));
    lines.add(new Line("Date and time", view.status().startsAt().displayText() + until));
    String place = place(details);
    if (!place.isEmpty()) {
      lines.add(new Line("Place", place));
    }
    chairs(meeting.whenPacked(), view).forEach(chair -> lines.add(new Line("Chair", chair)));
    return new FrontSection("Meeting", false, lines);
  }

  private static String place(MeetingDetails details) {
    if (details.link().isEmpty()) {
      return details.place();
    }
    return details.place().isEmpty() ? "Online" : details.place() + " and online";
  }

  /** Names the recorded or expected chair, or else gives the policy's rule. */
  private static List<String> chairs(MeetingStatus status, MeetingView view) {
    return nameOf(status.chair(), view)
        .map(List::of)
        .orElseGet(
            () ->
                status.items().stream()
                    .map(
                        item ->
                            nameOf(item.designatedChair(), view).orElse(capitalised(item.chair())))
                    .distinct()
                    .toList());
  }

  private static Optional<String> nameOf(Optional<PersonId> person, MeetingView view) {
    return person.map(known -> view.names().get(known.value()));
  }

  private static String capitalised(String text) {
    return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
  }
}
