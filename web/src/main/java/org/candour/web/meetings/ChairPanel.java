package org.candour.web.meetings;

import java.util.List;
import java.util.stream.Collectors;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.body.Attendee;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;

/**
 * Shows who chairs a meeting and who may take the chair.
 *
 * @param current the name of the current chair; empty if there is none
 * @param sentences the framework's rule on chairing, for each item where it differs
 */
public record ChairPanel(String current, List<String> sentences, List<Choice> people) {
  static final Control<PersonId> CHAIR = MeetingControls.person("chair", "Select the chair");

  /** An attendee and the items that they may chair. */
  public record Choice(String id, String name, String hint, boolean picked) {}

  static ChairPanel of(MeetingView view, FormData formData) {
    return new ChairPanel(
        view.status().chair().map(person -> name(view, person)).orElse(""),
        sentences(view),
        view.status().present().stream()
            .map(Attendee::person)
            .distinct()
            .map(person -> choice(view, person, formData))
            .toList());
  }

  private static List<String> sentences(MeetingView view) {
    List<String> distinct =
        view.status().items().stream().map(ItemStanding::chair).distinct().toList();
    return distinct.size() < 2
        ? distinct
        : view.status().items().stream().map(i -> title(view, i) + ": " + i.chair()).toList();
  }

  private static Choice choice(MeetingView view, PersonId person, FormData formData) {
    boolean picked =
        formData.text(CHAIR.name()).isEmpty()
            ? view.status().chair().filter(person::equals).isPresent()
            : formData.is(CHAIR.name(), person.value());
    return new Choice(person.value(), name(view, person), eligibility(view, person), picked);
  }

  private static String eligibility(MeetingView view, PersonId person) {
    if (!view.undeclaredCases(person).isEmpty()) {
      return "Must declare any interests first";
    }
    List<ItemStanding> all = view.status().items();
    List<ItemStanding> eligible = all.stream().filter(i -> i.mayChair().contains(person)).toList();
    if (eligible.isEmpty()) {
      return all.isEmpty() ? "" : "Cannot chair any item on this agenda";
    }
    return eligible.size() == all.size()
        ? "Can chair every item on this agenda"
        : eligible.stream()
            .map(i -> title(view, i))
            .collect(Collectors.joining(", ", "Can chair: ", ""));
  }

  private static String title(MeetingView view, ItemStanding item) {
    MeetingView.CaseLabel label = view.cases().get(item.caseId());
    return label == null ? "An item" : label.title();
  }

  private static String name(MeetingView view, PersonId person) {
    return PersonNames.nameOf(view.names(), person);
  }
}
