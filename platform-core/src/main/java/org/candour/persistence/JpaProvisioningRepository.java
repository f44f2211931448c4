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
    return rows.find("initialTemplate.find", String.class, Map.of("p", partnership.value()));
  }

  @Override
  public void invite(PartnershipId partnership, InvitationRow invitation) {
    int replaced =
        rows.executeUpdate(
            "invitation.replaceFirst",
            Map.of(
                "p",
                partnership.value(),
                "secret",
                invitation.secret().array(),
                "name",
                invitation.name(),
                "agency",
                invitation.agency(),
                "post",
                invitation.post(),
                "made",
                invitation.made(),
                "until",
                invitation.until()));
    if (replaced == 0) {
      rows.insert(new JpaInvitation(partnership, invitation));
    }
  }

  @Override
  public Optional<InvitationRow> invitation(PartnershipId partnership) {
    return rows.find("invitation.first", JpaInvitation.class, Map.of("p", partnership.value()))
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
            Map.of("p", partnership.value(), "secret", secret.array()))
        .map(JpaInvitation::link);
  }

  @Override
  public List<PersonLinkRow> links(PartnershipId partnership) {
    return rows
        .list("invitation.links", JpaInvitation.class, Map.of("p", partnership.value()))
        .stream()
        .map(JpaInvitation::link)
        .toList();
  }

  @Override
  public void recordReuseAttempt(PartnershipId partnership, ByteString secret, Instant at) {
    rows.executeUpdate(
        "invitation.recordReuse",
        Map.of("p", partnership.value(), "secret", secret.array(), "at", at));
  }

  @Override
  public Map<PersonId, Instant> reuseAttempts(PartnershipId partnership) {
    return rows
        .list("invitation.reused", JpaInvitation.class, Map.of("p", partnership.value()))
        .stream()
        .collect(
            Collectors.toMap(
                JpaInvitation::invited,
                invitation -> invitation.reusedAt().orElseThrow(),
                BinaryOperator.maxBy(Instant::compareTo)));
  }

  @Override
  public boolean acceptInvitation(PartnershipId partnership, ByteString secret, Instant at) {
    return rows.executeUpdate(
            "invitation.accept",
            Map.of("p", partnership.value(), "secret", secret.array(), "at", at))
        > 0;
  }

  @Override
  public void recordClosing(PartnershipId partnership, ClosingRow closing) {
    rows.insert(new JpaClosing(partnership, closing));
  }

  @Override
  public Optional<ClosingRow> closing(PartnershipId partnership) {
    return rows
        .list("closing.newestFirst", JpaClosing.class, Map.of("p", partnership.value()), 1)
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
        .list("reviewedSentence.all", JpaReviewedSentence.class, Map.of("p", partnership.value()))
        .stream()
        .map(JpaReviewedSentence::sentence)
        .collect(Collectors.toUnmodifiableSet());
  }
}
