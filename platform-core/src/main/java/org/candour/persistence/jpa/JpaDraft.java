package org.candour.persistence.jpa;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.NamedQuery;
import jakarta.persistence.Table;
import java.util.Locale;
import org.candour.application.common.store.policy.DraftRow;
import org.candour.domain.tenancy.PartnershipId;
import org.jspecify.annotations.Nullable;

/** A draft of a partnership's policy. */
@Entity
@Table(name = "draft")
@IdClass(IdKey.class)
@NamedQuery(
    name = "draft.newestFirst",
    query = "select r from JpaDraft r where r.partnership = :p order by r.id desc")
@NamedQuery(
    name = "draft.update",
    query =
        "update JpaDraft r set r.title = :title, r.basedOn = :basedOn, r.state = :state,"
            + " r.open = nullif(:open, false), r.revision = :revision where r.partnership = :p"
            + " and r.id = :id")
@NamedQuery(
    name = "draft.delete",
    query = "delete from JpaDraft r where r.partnership = :p and r.id = :id")
public class JpaDraft {
  @Id String partnership;
  @Id String id;
  String title;

  @Column(name = "based_on")
  int basedOn;

  String state;

  /** True or null, so that the unique key allows one open draft and any number of others. */
  @Column(name = "written")
  @Nullable Boolean open;

  int revision;

  @SuppressWarnings("NullAway.Init")
  JpaDraft() {}

  public JpaDraft(PartnershipId partnership, DraftRow row) {
    this.partnership = partnership.value();
    this.id = row.id();
    this.title = row.title();
    this.basedOn = row.basedOn();
    this.state = row.state().name().toLowerCase(Locale.ROOT);
    this.open = row.state() == DraftRow.State.OPEN ? true : null;
    this.revision = row.revision();
  }

  public DraftRow row() {
    return new DraftRow(
        id, title, basedOn, DraftRow.State.valueOf(state.toUpperCase(Locale.ROOT)), revision);
  }
}
