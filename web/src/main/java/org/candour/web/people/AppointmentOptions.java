package org.candour.web.people;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.people.AppointableRole;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.criteria.SearchNormaliser;
import org.candour.domain.framework.Framework;
import org.candour.web.common.form.Question.Pick;

/** The searchable list of roles to which a person can be appointed. */
record AppointmentOptions(Framework framework) {
  /** Returns all roles, with searchable labels. */
  List<Pick> all() {
    return AppointableRole.in(framework).stream()
        .map(role -> new Pick(role.id(), role.label(), false))
        .toList();
  }

  /**
   * Returns the exact match for the text, or else all roles that contain its words as words or
   * prefixes.
   */
  List<Pick> search(String typed) {
    List<String> wanted = SearchNormaliser.terms(typed);
    List<Pick> all = all();
    return all.stream()
        .filter(pick -> pick.value().equals(typed) || pick.label().equalsIgnoreCase(typed))
        .findFirst()
        .map(List::of)
        .orElseGet(
            () ->
                wanted.isEmpty()
                    ? List.of()
                    : all.stream()
                        .filter(pick -> SearchNormaliser.matchesPrefixes(pick.label(), wanted))
                        .toList());
  }

  /** Returns the agency options. The first stands for the agency of the post or seat. */
  List<Pick> agencies(String picked) {
    List<Pick> picks = new ArrayList<>();
    picks.add(
        new Pick(
            "",
            "Select an agency, unless the role has its own or is independent",
            picked.isEmpty()));
    framework
        .agencies()
        .values()
        .forEach(a -> picks.add(new Pick(a.id(), a.name(), a.id().equals(picked))));
    return picks;
  }

  /** Returns the selected role for an agency, or empty if the value is not in the list. */
  Optional<Holding> holding(String picked, String agency) {
    return role(picked).map(role -> role.holding(agency));
  }

  /** Returns the agency that the post or seat belongs to, if any. */
  Optional<String> owner(String picked) {
    return role(picked).flatMap(AppointableRole::owner);
  }

  private Optional<AppointableRole> role(String id) {
    return AppointableRole.in(framework).stream().filter(role -> role.id().equals(id)).findFirst();
  }
}
