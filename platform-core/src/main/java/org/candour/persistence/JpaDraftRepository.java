package org.candour.persistence;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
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
    return rows.list(
        "draft.newestFirst", JpaDraft.class, Parameters.in(partnership), JpaDraft::row);
  }

  @Override
  public void begin(PartnershipId partnership, DraftRow draft) {
    rows.insert(new JpaDraft(partnership, draft));
  }

  @Override
  public boolean update(PartnershipId partnership, DraftRow draft) {
    return rows.changes(
        "draft.update",
        Parameters.in(partnership)
            .and("id", draft.id())
            .and("title", draft.title())
            .and("basedOn", draft.basedOn())
            .and("state", draft.state().name().toLowerCase(Locale.ROOT))
            .and("open", draft.state() == DraftRow.State.OPEN)
            .and("revision", draft.revision()));
  }

  @Override
  public boolean deleteDraft(PartnershipId partnership, String draft) {
    rows.executeUpdate("draftRevision.deleteAll", Parameters.in(partnership).and("draft", draft));
    return rows.changes("draft.delete", Parameters.in(partnership).and("id", draft));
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
    return rows.list(
        "draftRevision.history",
        Object[].class,
        Parameters.in(partnership).and("draft", draft),
        JpaDraftRevision::historyRow);
  }

  @Override
  public Optional<PolicyText> text(PartnershipId partnership, String draft, int revision) {
    if (!AsciiKeys.allValid(draft)) {
      return Optional.empty();
    }
    return rows.find(
            "draftRevision.find",
            JpaDraftRevision.class,
            Parameters.in(partnership).and("draft", draft).and("revision", revision))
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
            Parameters.in(partnership).and("version", framework))
        .map(JpaFrameworkExamples::text);
  }
}
