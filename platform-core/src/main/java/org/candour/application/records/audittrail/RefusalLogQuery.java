package org.candour.application.records.audittrail;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.journal.RefusalEntry;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.JournalRepository;
import org.candour.application.common.store.PageOfCases;
import org.candour.application.common.store.RefusalRow;
import org.candour.application.common.store.RequestRepository;
import org.candour.application.common.store.StoredEntry;
import org.candour.domain.framework.Framework;
import org.candour.domain.rule.Rule;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonNames;

/**
 * Lists a partnership's refused commands: the hash-chained ones, followed by older rows that
 * predate the chain.
 */
record RefusalLogQuery(RequestContext request) {
  private static final String UNKNOWN_USER = "A user with no role in this partnership";

  /** Returns page {@code number} (from 1), newest first. */
  ListRows.Page<RefusedCommandView> page(int number) {
    PartnershipId partnership = request.partnership();
    JournalRepository journals = request.tx().journals();
    RequestRepository unchained = request.tx().requests();
    int size = PageOfCases.SIZE;
    long newer = (number - 1L) * size;
    long chained =
        journals.newest(partnership, RefusalEntry.SUBJECT, 1, 0).stream()
            .mapToLong(StoredEntry::sequence)
            .sum();
    List<RefusalRow> rows = new ArrayList<>();
    journals
        .newest(partnership, RefusalEntry.SUBJECT, size, newer)
        .forEach(link -> rows.add(RefusalEntry.read(link)));
    if (rows.size() < size) {
      rows.addAll(
          unchained.unchainedRefusals(
              partnership, size - rows.size(), Math.max(0, newer - chained)));
    }
    return new ListRows.Page<>(
        rows.stream().map(this::toView).toList(),
        number,
        size,
        chained + unchained.countUnchained(partnership));
  }

  private RefusedCommandView toView(RefusalRow row) {
    Map<String, String> names = request.data().names();
    return new RefusedCommandView(
        row.at(),
        PersonNames.nameOf(names, row.person(), UNKNOWN_USER),
        row.operation(),
        CommandLabels.label(row.operation()),
        row.about().flatMap(this::reference),
        row.about().flatMap(this::meeting),
        row.ruleIds().stream().map(this::rule).toList(),
        row.stale());
  }

  /** Returns the case reference only if the caller has access to the case. */
  private Optional<String> reference(String about) {
    return request
        .caseById(about)
        .or(() -> request.data().caseOf(about))
        .flatMap(request::open)
        .map(opened -> opened.row().reference());
  }

  private Optional<ListRows.MeetingRow> meeting(String about) {
    int slash = about.indexOf('/');
    return slash < 0
        ? Optional.empty()
        : request
            .tx()
            .meetings()
            .find(request.partnership(), about.substring(0, slash), about.substring(slash + 1))
            .map(request::listed);
  }

  /** Resolves a rule by its id, which is stable across versions. */
  private RefusedCommandView.ViolatedRule rule(String id) {
    Optional<Rule> today = Optional.ofNullable(request.framework().rules().get(id));
    return new RefusedCommandView.ViolatedRule(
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
