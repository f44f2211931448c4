package org.candour.casework.record;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.casework.journal.RefusalEntry;
import org.candour.casework.request.Lists;
import org.candour.casework.request.Request;
import org.candour.casework.store.MeetingRow;
import org.candour.casework.store.PageOfCases;
import org.candour.casework.store.RefusalRow;
import org.candour.casework.store.Store;
import org.candour.casework.store.StoredEntry;
import org.candour.framework.Framework;
import org.candour.rule.Rule;
import org.candour.tenancy.PartnershipId;
import org.candour.time.Civil;

/**
 * Lists a partnership's refused commands: the hash-chained ones, followed by older rows that
 * predate the chain.
 */
record Refusals(Request request) {
  private static final String NOBODY_KNOWN = "Somebody who holds nothing here";

  /** Returns page {@code number} (from 1), newest first. */
  Lists.Page<Refused> page(int number) {
    PartnershipId p = request.partnership();
    Store.Journals journals = request.tx().journals();
    Store.Requests unchained = request.tx().requests();
    int size = PageOfCases.SIZE;
    long newer = (number - 1L) * size;
    long chained =
        journals.newest(p, RefusalEntry.SUBJECT, 1, 0).stream().mapToLong(StoredEntry::place).sum();
    List<RefusalRow> rows = new ArrayList<>();
    journals
        .newest(p, RefusalEntry.SUBJECT, size, newer)
        .forEach(link -> rows.add(RefusalEntry.read(link)));
    if (rows.size() < size) {
      rows.addAll(unchained.unchained(p, size - rows.size(), Math.max(0, newer - chained)));
    }
    return new Lists.Page<>(
        rows.stream().map(this::shown).toList(),
        number,
        size,
        chained + unchained.countUnchained(p));
  }

  private Refused shown(RefusalRow row) {
    Map<String, String> names = request.data().names();
    return new Refused(
        row.at(),
        names.getOrDefault(row.person().value(), NOBODY_KNOWN),
        row.operation(),
        Wanted.words(row.operation()),
        row.about().flatMap(this::reference),
        row.about().flatMap(this::meeting),
        row.ruleIds().stream().map(this::rule).toList(),
        row.stale());
  }

  /** Returns the case reference only if the caller has access to the case. */
  private Optional<String> reference(String about) {
    return request
        .tx()
        .cases()
        .byId(request.partnership(), about)
        .or(() -> request.data().caseOf(about))
        .flatMap(request::open)
        .map(opened -> opened.row().reference());
  }

  private Optional<Lists.MeetingRow> meeting(String about) {
    int slash = about.indexOf('/');
    return slash < 0
        ? Optional.empty()
        : request
            .tx()
            .meetings()
            .find(request.partnership(), about.substring(0, slash), about.substring(slash + 1))
            .map(this::meeting);
  }

  private Lists.MeetingRow meeting(MeetingRow row) {
    return new Lists.MeetingRow(
        row.body(),
        request.bodyName(row.body()),
        row.meeting(),
        row.starts(),
        row.items(),
        request.data().calendar().closed(Civil.dayOf(row.startsAt())));
  }

  /** Resolves a rule by its id, which is stable across versions. */
  private Refused.Broken rule(String id) {
    Optional<Rule> today = Optional.ofNullable(request.caller().framework().rules().get(id));
    return new Refused.Broken(
        id,
        today.or(
            () ->
                request.data().history().versions().stream()
                    .map(Framework::rules)
                    .flatMap(rules -> Optional.ofNullable(rules.get(id)).stream())
                    .reduce((older, newer) -> newer)),
        today.isPresent());
  }
}
