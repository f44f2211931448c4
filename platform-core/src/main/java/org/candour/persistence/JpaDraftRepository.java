package org.candour.persistence;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.store.policy.DraftRepository;
import org.candour.application.common.store.policy.DraftRow;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.common.store.policy.RevisionRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.jpa.AsciiKeys;
import org.candour.persistence.jpa.JpaDraft;
import org.candour.persistence.jpa.JpaDraftRevision;
import org.candour.persistence.jpa.JpaFrameworkExamples;
import org.candour.persistence.jpa.SqlTimestamps;
import org.candour.persistence.sql.Sql;

/** The JPA repository for policy drafts, their revisions and approved examples. */
record JpaDraftRepository(JpaRowAccess rows, Sql sql) implements DraftRepository {

  @Override
  public List<DraftRow> all(PartnershipId partnership) {
    return rows.list("draft.newestFirst", JpaDraft.class, Map.of("p", partnership.value())).stream()
        .map(JpaDraft::row)
        .toList();
  }

  @Override
  public void begin(PartnershipId partnership, DraftRow draft) {
    rows.insert(new JpaDraft(partnership, draft));
  }

  @Override
  public boolean update(PartnershipId partnership, DraftRow draft) {
    return rows.executeUpdate(
            "draft.update",
            Map.of(
                "p",
                partnership.value(),
                "id",
                draft.id(),
                "title",
                draft.title(),
                "basedOn",
                draft.basedOn(),
                "state",
                draft.state().name().toLowerCase(Locale.ROOT),
                "open",
                draft.state() == DraftRow.State.OPEN,
                "revision",
                draft.revision()))
        > 0;
  }

  @Override
  public boolean deleteDraft(PartnershipId partnership, String draft) {
    rows.executeUpdate("draftRevision.deleteAll", Map.of("p", partnership.value(), "draft", draft));
    return rows.executeUpdate("draft.delete", Map.of("p", partnership.value(), "id", draft)) > 0;
  }

  @Override
  public void revise(
      PartnershipId partnership, String draft, RevisionRow revision, PolicyText text) {
    rows.insert(new JpaDraftRevision(partnership, draft, revision, text));
  }

  @Override
  public List<RevisionRow> revisions(PartnershipId partnership, String draft) {
    if (!AsciiKeys.allValid(draft)) {
      return List.of();
    }
    return rows
        .list(
            "draftRevision.history",
            Object[].class,
            Map.of("p", partnership.value(), "draft", draft))
        .stream()
        .map(JpaDraftRevision::historyRow)
        .toList();
  }

  @Override
  public Optional<PolicyText> text(PartnershipId partnership, String draft, int revision) {
    if (!AsciiKeys.allValid(draft)) {
      return Optional.empty();
    }
    return rows.find(
            "draftRevision.find",
            JpaDraftRevision.class,
            Map.of("p", partnership.value(), "draft", draft, "revision", revision))
        .map(JpaDraftRevision::text);
  }

  @Override
  public int purgeRevisions(PartnershipId partnership, Instant before) {
    return sql.update(
        "delete from draft_revision where partnership = ? and written_at < ? and draft in"
            + " (select id from draft where partnership = ? and state = 'published')",
        partnership,
        SqlTimestamps.forComparison(before),
        partnership);
  }

  @Override
  public void saveExamples(PartnershipId partnership, int framework, String examples) {
    rows.insert(new JpaFrameworkExamples(partnership, framework, examples));
  }

  @Override
  public Optional<String> examples(PartnershipId partnership, int framework) {
    return rows.find(
            "frameworkExamples.find",
            JpaFrameworkExamples.class,
            Map.of("p", partnership.value(), "version", framework))
        .map(JpaFrameworkExamples::text);
  }
}
