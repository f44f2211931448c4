package org.candour.application.people;

import java.time.LocalDate;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.domain.body.Agency;
import org.candour.domain.form.Field;
import org.candour.domain.framework.Framework;

/**
 * The roles, agencies and declarations that a list of people can name, including those of an
 * approved policy that has yet to take effect.
 */
public record PeopleListChoices(Framework current, Optional<Framework> scheduled) {

  public static final String PEOPLE_SHEET = "People";
  public static final String CHOICES_SHEET = "Choices";

  public static PeopleListChoices of(PeopleView view) {
    return new PeopleListChoices(view.framework(), view.scheduled());
  }

  public List<AppointableRole> roles() {
    return fromBoth(AppointableRole::in, AppointableRole::id);
  }

  public List<Agency> agencies() {
    return fromBoth(version -> version.agencies().values(), Agency::id);
  }

  public List<Field> declarations() {
    return fromBoth(version -> version.appointmentQuestions().values(), Field::id);
  }

  private <T> List<T> fromBoth(Function<Framework, Collection<T>> items, Function<T, String> id) {
    Map<String, T> all = new LinkedHashMap<>();
    Stream.concat(Stream.of(current), scheduled.stream())
        .flatMap(version -> items.apply(version).stream())
        .forEach(item -> all.putIfAbsent(id.apply(item), item));
    return List.copyOf(all.values());
  }

  /** Returns the day wanted, or the later one on which the role or agency comes into being. */
  LocalDate firstDay(AppointableRole role, String agency, LocalDate wanted) {
    boolean exists =
        current.agencies().containsKey(agency) && AppointableRole.in(current).contains(role);
    return scheduled
        .map(Framework::inForceFrom)
        .filter(start -> !exists && start.isAfter(wanted))
        .orElse(wanted);
  }

  Framework on(LocalDate day) {
    return scheduled.filter(next -> !day.isBefore(next.inForceFrom())).orElse(current);
  }
}
