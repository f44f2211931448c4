package org.candour.persistence;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.candour.application.common.store.admin.ClosingRow;
import org.candour.application.common.store.admin.InvitationRow;
import org.candour.application.common.store.admin.PersonLinkRow;
import org.candour.application.common.store.admin.ProvisioningRepository;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.JpaClosing;
import org.candour.persistence.jpa.JpaInitialTemplate;
import org.candour.persistence.jpa.JpaInvitation;
import org.candour.persistence.jpa.JpaReviewedSentence;
import org.candour.proof.ByteString;

/** The JPA repository for a partnership's initial template, invitations and closings. */
record JpaProvisioningRepository(JpaRowAccess rows) implements ProvisioningRepository {

  @Override
  public void saveTemplate(PartnershipId partnership, String template) {
    rows.insert(new JpaInitialTemplate(partnership, template));
  }

  @Override
  public Optional<String> template(PartnershipId partnership) {
    return rows.find("initialTemplate.find", String.class, Parameters.in(partnership));
  }

  @Override
  public void invite(PartnershipId partnership, InvitationRow invitation) {
    int replaced =
        rows.executeUpdate(
            "invitation.replaceFirst",
            Parameters.in(partnership)
                .and("secret", invitation.secret().array())
                .and("name", invitation.name())
                .and("agency", invitation.agency())
                .and("post", invitation.post())
                .and("made", invitation.made())
                .and("until", invitation.until()));
    if (replaced == 0) {
      rows.insert(new JpaInvitation(partnership, invitation));
    }
  }

  @Override
  public Optional<InvitationRow> invitation(PartnershipId partnership) {
    return rows.find("invitation.first", JpaInvitation.class, Parameters.in(partnership))
        .map(JpaInvitation::row);
  }

  @Override
  public void invite(PartnershipId partnership, PersonLinkRow link) {
    rows.insert(new JpaInvitation(partnership, link));
  }

  @Override
  public Optional<PersonLinkRow> link(PartnershipId partnership, ByteString secret) {
    return rows.find(
            "invitation.link",
            JpaInvitation.class,
            Parameters.in(partnership).and("secret", secret.array()))
        .map(JpaInvitation::link);
  }

  @Override
  public List<PersonLinkRow> links(PartnershipId partnership) {
    return rows.list(
        "invitation.links", JpaInvitation.class, Parameters.in(partnership), JpaInvitation::link);
  }

  @Override
  public void recordReuseAttempt(PartnershipId partnership, ByteString secret, Instant at) {
    rows.executeUpdate(
        "invitation.recordReuse",
        Parameters.in(partnership).and("secret", secret.array()).and("at", at));
  }

  @Override
  public Map<PersonId, Instant> reuseAttempts(PartnershipId partnership) {
    return rows.list("invitation.reused", JpaInvitation.class, Parameters.in(partnership)).stream()
        .collect(
            Collectors.toMap(
                JpaInvitation::invited,
                invitation -> invitation.reusedAt().orElseThrow(),
                BinaryOperator.maxBy(Instant::compareTo)));
  }

  @Override
  public boolean acceptInvitation(PartnershipId partnership, ByteString secret, Instant at) {
    return rows.changes(
        "invitation.accept",
        Parameters.in(partnership).and("secret", secret.array()).and("at", at));
  }

  @Override
  public void recordClosing(PartnershipId partnership, ClosingRow closing) {
    rows.insert(new JpaClosing(partnership, closing));
  }

  @Override
  public Optional<ClosingRow> closing(PartnershipId partnership) {
    return rows
        .list("closing.newestFirst", JpaClosing.class, Parameters.in(partnership), 1)
        .stream()
        .map(JpaClosing::row)
        .findFirst();
  }

  @Override
  public void markReviewed(
      PartnershipId partnership, ByteString sentence, PersonId person, Instant at) {
    if (!reviewedSentences(partnership).contains(sentence)) {
      rows.insert(new JpaReviewedSentence(partnership, sentence, person, at));
    }
  }

  @Override
  public Set<ByteString> reviewedSentences(PartnershipId partnership) {
    return rows
        .list("reviewedSentence.all", JpaReviewedSentence.class, Parameters.in(partnership))
        .stream()
        .map(JpaReviewedSentence::sentence)
        .collect(Collectors.toUnmodifiableSet());
  }
}
