package org.candour.engine.text;

import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.AgencyEvent.AgenciesAsked;
import org.candour.domain.journal.AgencyEvent.AgenciesNamed;
import org.candour.domain.time.LondonTime;

/** Describes requests to agencies. */
record AgencyEntryFormatter(CaseNames names) {
  EntryText text(AgencyEvent event) {
    if (event instanceof AgenciesNamed agenciesNamed) {
      return named(agenciesNamed);
    }
    if (event instanceof AgenciesAsked agenciesAsked) {
      return asked(agenciesAsked);
    }
    if (event instanceof AgencyEvent.AgenciesLeftOut leftOut) {
      return EntryText.of("Agencies left out of a request", agencyNames(leftOut.agencies()) + ".");
    }
    return EntryText.GENERIC;
  }

  private EntryText named(AgenciesNamed agenciesNamed) {
    return EntryText.of(
        "Agencies added to the review", agencyNames(agenciesNamed.agencies()) + ".");
  }

  private EntryText asked(AgenciesAsked agenciesAsked) {
    return EntryText.of(
        (agenciesAsked.again() ? "Chased: " : "Requested: ")
            + names
                .findStep(agenciesAsked.review(), agenciesAsked.step())
                .map(step -> step.labels().task().orElse(step.name()))
                .orElse(agenciesAsked.step()),
        agencyNames(agenciesAsked.agencies())
            + agenciesAsked.dueOn().map(day -> " to reply by " + LondonTime.format(day)).orElse("")
            + ".");
  }

  private String agencyNames(Set<String> agencies) {
    return agencies.stream()
        .map(a -> FrameworkNames.agency(names.framework(), a))
        .sorted()
        .collect(Collectors.joining(", "));
  }
}
