package org.candour.domain.framework;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.body.Agency;
import org.candour.domain.criteria.Meanings;
import org.candour.domain.learning.Themes;
import org.candour.domain.pathway.RecurringDuty;
import org.candour.domain.pathway.ReviewType;

/**
 * All published versions of a partnership's framework. Two take effect on the same day only if the
 * partnership had no cases then, and the later one applies.
 *
 * @param versions the past, current and future versions
 * @param agencyWideUntil the time until which every member of an involved agency had access to a
 *     case, whatever the version said; empty if that never applied here
 * @param withdrawn versions withdrawn before their effective date. They are never in force, but a
 *     future-dated entry may have been validated against one
 * @param goLive the day on which the partnership began to record cases. The version then in force
 *     also covers the days before the first version
 */
public record FrameworkHistory(
    List<Framework> versions,
    Optional<Instant> agencyWideUntil,
    List<Framework> withdrawn,
    Optional<LocalDate> goLive) {
  /** A date further before go-live than this is a typing error. */
  private static final int YEARS_COVERED = 20;

  public FrameworkHistory {
    versions =
        Mergers.inferred(
            versions.stream()
                .sorted(
                    Comparator.comparing(Framework::inForceFrom).thenComparing(Framework::version))
                .toList());
    withdrawn = List.copyOf(withdrawn);
  }

  /** Creates a history with no withdrawn versions. */
  public FrameworkHistory(List<Framework> versions, Optional<Instant> everybodyUntil) {
    this(versions, everybodyUntil, List.of(), Optional.empty());
  }

  /** Creates a history in which agency-wide access to cases never applied. */
  public FrameworkHistory(List<Framework> versions) {
    this(versions, Optional.empty());
  }

  /** Returns a copy in which every version knows these named organisations. */
  public FrameworkHistory withOrganisations(List<Agency> organisations) {
    return new FrameworkHistory(
        versions.stream().map(version -> version.withOrganisations(organisations)).toList(),
        agencyWideUntil,
        withdrawn.stream().map(version -> version.withOrganisations(organisations)).toList(),
        goLive);
  }

  /** Returns the named organisations, which are the same in every version. */
  public List<Agency> organisations() {
    return versions.isEmpty() ? List.of() : versions.get(0).organisations();
  }

  /**
   * Returns the meanings of a case's facts. The latest version that has a fact decides, whichever
   * version a review uses, so that correcting a meaning also protects the cases that are open.
   */
  public Meanings meanings() {
    Meanings all = Meanings.UNDECLARED;
    for (Framework version : versions) {
      all = all.followedBy(version.meanings(), version.facts().keySet());
    }
    return all;
  }

  /** Returns the history as it was when a version was the latest, even if that was withdrawn. */
  public FrameworkHistory upTo(int latest) {
    return new FrameworkHistory(
        Stream.concat(
                versions.stream().filter(version -> version.version() <= latest),
                withdrawn.stream().filter(version -> version.version() == latest))
            .toList(),
        agencyWideUntil,
        withdrawn.stream().filter(version -> version.version() != latest).toList(),
        goLive);
  }

  /** Returns the version in force on a day or, before the first, the one adopted at go-live. */
  public Optional<Framework> on(LocalDate day) {
    return latestBy(day)
        .or(
            () ->
                goLive
                    .filter(live -> day.isAfter(live.minusYears(YEARS_COVERED)))
                    .flatMap(this::latestBy));
  }

  /** Returns a review type as it last stood by a day or, failing that, as it first did. */
  public Optional<ReviewType> reviewType(String id, LocalDate day) {
    return versions.stream()
        .filter(version -> version.reviews().containsKey(id))
        .reduce((earlier, later) -> later.inForceFrom().isAfter(day) ? earlier : later)
        .map(version -> version.reviews().get(id));
  }

  /** Returns the day since which every version up to a day has required a body to meet. */
  public Optional<LocalDate> meetingSince(String body, LocalDate day) {
    Optional<LocalDate> since = Optional.empty();
    for (Framework version : versions) {
      if (version.inForceFrom().isAfter(day)) {
        break;
      }
      Constitution group = version.bodies().get(body);
      since =
          group == null || group.meetings().isEmpty()
              ? Optional.empty()
              : since.or(() -> Optional.of(version.inForceFrom()));
    }
    return since;
  }

  private Optional<Framework> latestBy(LocalDate day) {
    for (int i = versions.size() - 1; i >= 0; i--) {
      if (!versions.get(i).inForceFrom().isAfter(day)) {
        return Optional.of(versions.get(i));
      }
    }
    return Optional.empty();
  }

  /** Returns the themes on a day. They follow the version in force, whichever one a review uses. */
  public Themes themes(LocalDate day) {
    return Themes.of(
        versions.stream()
            .filter(version -> !version.inForceFrom().isAfter(day))
            .flatMap(version -> version.learning().themes().stream())
            .toList(),
        on(day).map(version -> version.learning().themes()).orElse(List.of()));
  }

  /** Returns the version that the given one replaces if it takes effect on that day. */
  public Optional<Framework> before(int version, LocalDate day) {
    return versions.stream()
        .filter(
            other ->
                other.inForceFrom().isBefore(day)
                    || (other.inForceFrom().equals(day) && other.version() < version))
        .reduce((first, second) -> second);
  }

  /** Returns the version that takes effect last, if that is after the given day. */
  public Optional<Framework> scheduledAfter(LocalDate day) {
    return versions.stream()
        .filter(version -> version.inForceFrom().isAfter(day))
        .reduce((first, second) -> second);
  }

  /** Finds a version by number, including withdrawn versions. */
  public Optional<Framework> version(int number) {
    for (Framework version : versions) {
      if (version.version() == number) {
        return Optional.of(version);
      }
    }
    return withdrawn.stream().filter(framework -> framework.version() == number).findFirst();
  }

  /** Returns the highest version number used, or 0 if there is none. */
  public int newest() {
    return Stream.concat(versions.stream(), withdrawn.stream())
        .mapToInt(Framework::version)
        .max()
        .orElse(0);
  }

  /** Returns the day since which every version up to a day has required a duty as often as now. */
  public Optional<LocalDate> dutySince(RecurringDuty duty, LocalDate day) {
    Optional<LocalDate> since = Optional.empty();
    for (Framework version : versions) {
      if (version.inForceFrom().isAfter(day)) {
        break;
      }
      RecurringDuty then = version.duties().get(duty.id());
      since =
          then == null || !then.frequencies().equals(duty.frequencies())
              ? Optional.empty()
              : since.or(() -> Optional.of(version.inForceFrom()));
    }
    return since;
  }
}
