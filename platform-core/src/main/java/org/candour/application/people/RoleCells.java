package org.candour.application.people;

import static org.candour.application.common.imports.ImportColumn.normaliseValue;
import static org.candour.application.common.imports.ImportRow.quote;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.imports.ImportRow;
import org.candour.domain.body.Agency;
import org.candour.domain.body.appointment.HoldsSeat;

/**
 * Reads the agency and roles in the rows of one list. They give access, so only a name with one
 * meaning is accepted. The user matches any other in the preview.
 */
final class RoleCells {
  private static final Pattern SEPARATOR = Pattern.compile("[;|\\n]");
  private static final int MAX_COMMA_PARTS = 30;

  private final List<AppointableRole> roles;
  private final Map<String, List<Agency>> agenciesByName;
  private final Map<String, Set<AppointableRole>> rolesByName = new HashMap<>();
  private final Map<String, List<AppointableRole>> rolesByLabel;

  /** The preview tells texts apart by how they start. */
  private final Map<String, String> textsByExcerpt = new HashMap<>();

  RoleCells(PeopleListChoices choices) {
    roles = choices.roles();
    agenciesByName =
        choices.agencies().stream().collect(Collectors.groupingBy(agency -> key(agency.name())));
    rolesByLabel = roles.stream().collect(Collectors.groupingBy(role -> key(role.label())));
    for (AppointableRole role : roles) {
      index(role.name(), role);
      if (role.fixed().orElse(null) instanceof HoldsSeat seat && role.owner().isPresent()) {
        choices.current().body(seat.body()).ifPresent(body -> index(body.name(), role));
      }
    }
  }

  private void index(String name, AppointableRole role) {
    rolesByName.computeIfAbsent(key(name), unused -> new HashSet<>()).add(role);
  }

  private static String key(String name) {
    return normaliseValue(name.replace("&", " and ")).replaceFirst("^the ", "");
  }

  /** Returns the id of the agency that the row names, if it names one. */
  Optional<String> agency(ImportRow row) {
    String text = row.line(PeopleTarget.AGENCY);
    if (text.isEmpty()) {
      return Optional.empty();
    }
    return only(agenciesByName.getOrDefault(key(text), List.of()))
        .map(Agency::id)
        .or(
            () ->
                ask(
                    row,
                    PeopleTarget.AGENCY,
                    text,
                    " is not one of your agencies or organisations. Match it below, or add it under Organisations first."));
  }

  /** Returns the row's roles. A person with none is proposed as an agency contact. */
  List<AppointableRole> roles(ImportRow row, Optional<String> agency) {
    List<String> texts =
        Stream.of(PeopleTarget.ROLES, PeopleTarget.GROUPS)
            .flatMap(column -> row.texts(column).stream())
            .flatMap(SEPARATOR::splitAsStream)
            .map(String::strip)
            .filter(text -> !text.isEmpty())
            .toList();
    if (texts.isEmpty()) {
      return withId(
          row.value(PeopleTarget.ROLES, "", AppointableRole.CONTACT.id())
              .or(() -> row.reject("Select their role.")));
    }
    Set<AppointableRole> found = new LinkedHashSet<>();
    for (String text : texts) {
      List<AppointableRole> named = commaSeparated(text, agency);
      if (!named.isEmpty()) {
        found.addAll(named);
      } else if (!awaitsAgency(row, text, agency)) {
        found.addAll(
            withId(
                ask(
                    row,
                    PeopleTarget.ROLES,
                    text,
                    " does not name one role in your policy. Match it below, or correct it. Put a semicolon between roles.")));
      }
    }
    return List.copyOf(found);
  }

  /** A group's name stands for the agency's place on it, so that is known once the agency is. */
  private boolean awaitsAgency(ImportRow row, String text, Optional<String> agency) {
    return agency.isEmpty() && row.isRejected() && rolesByName.containsKey(key(text));
  }

  /**
   * A role's own name can contain commas, so the longest match wins. Empty if any part is unknown.
   */
  private List<AppointableRole> commaSeparated(String text, Optional<String> agency) {
    List<String> parts = List.of(text.split(",", MAX_COMMA_PARTS));
    List<AppointableRole> found = new ArrayList<>();
    int start = 0;
    int end = parts.size();
    while (start < end) {
      Optional<AppointableRole> role =
          named(key(String.join(" ", parts.subList(start, end))), agency);
      if (role.isPresent()) {
        found.add(role.get());
        start = end;
        end = parts.size();
      } else {
        end--;
      }
    }
    return start == parts.size() ? found : List.of();
  }

  private Optional<AppointableRole> named(String key, Optional<String> agency) {
    List<AppointableRole> open =
        rolesByName.getOrDefault(key, Set.of()).stream()
            .filter(
                role -> agency.isEmpty() || role.owner().isEmpty() || role.owner().equals(agency))
            .toList();
    return only(rolesByLabel.getOrDefault(key, List.of())).or(() -> only(open));
  }

  private Optional<String> ask(ImportRow row, String column, String text, String problem) {
    String first =
        textsByExcerpt.computeIfAbsent(key(ImportRow.excerpt(text)), unused -> key(text));
    if (!first.equals(key(text))) {
      return row.reject(
          quote(text)
              + " starts like another name in the list. Shorten it, so that it can be matched.");
    }
    return row.value(column, text, "").or(() -> row.reject(quote(text) + problem));
  }

  private List<AppointableRole> withId(Optional<String> id) {
    return roles.stream().filter(role -> id.equals(Optional.of(role.id()))).toList();
  }

  private static <T> Optional<T> only(List<T> matches) {
    return matches.size() == 1 ? Optional.of(matches.get(0)) : Optional.empty();
  }
}
