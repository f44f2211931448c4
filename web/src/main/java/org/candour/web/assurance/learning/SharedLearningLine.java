package org.candour.web.assurance.learning;

import org.candour.application.assurance.learning.SharedLearning;
import org.candour.domain.time.LondonTime;

/** View model of a bulletin or learning event in a list. */
public record SharedLearningLine(
    String title, String href, String about, String status, String colour) {
  static SharedLearningLine of(SharedLearning item) {
    return new SharedLearningLine(
        item.title(),
        LearningUrls.shared(item.caller(), item.id()),
        about(item) + item.reference().map(". From "::concat).orElse(""),
        status(item),
        colour(item));
  }

  private static String status(SharedLearning item) {
    if (item.isAt(SharedLearning.Stage.CANCELLED)) {
      return "Cancelled";
    }
    if (item.reference().isPresent()) {
      return progress(item);
    }
    if (item.agencies().isEmpty()) {
      return "";
    }
    return isAwaited(item) ? "To do" : "Completed";
  }

  private static String colour(SharedLearning item) {
    if (item.isAt(SharedLearning.Stage.CANCELLED)) {
      return "grey";
    }
    return isAwaited(item) ? "blue" : "green";
  }

  private static boolean isAwaited(SharedLearning item) {
    return item.agencies().stream().anyMatch(SharedLearning.AgencyStatus::awaited);
  }

  static String about(SharedLearning item) {
    return item.event()
        .map(event -> "Learning event, " + event.startsAt().displayText())
        .orElse("Learning bulletin, " + LondonTime.format(item.day()));
  }

  /**
   * Returns how many agencies have answered, such as "5 of 8 briefed". Those that cannot answer,
   * because they have no contact, are counted apart.
   */
  static String progress(SharedLearning item) {
    long unreachable =
        item.agencies().stream().filter(agency -> agency.awaited() && !agency.reachable()).count();
    return (item.agencies().size() - item.awaited().size())
        + " of "
        + (item.agencies().size() - unreachable)
        + (item.isAt(SharedLearning.Stage.PLANNED) ? " replied" : " briefed")
        + (unreachable == 0 ? "" : ", " + unreachable + " more with no contact");
  }
}
