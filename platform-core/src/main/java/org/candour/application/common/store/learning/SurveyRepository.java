package org.candour.application.common.store.learning;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.learning.SurveyAudience;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/**
 * Stores the links and answers of course surveys. Answers are not journal entries, because an
 * entry's time and order would show who gave it.
 */
public interface SurveyRepository {
  /** One survey of one course. */
  record Survey(String caseId, String review, SurveyAudience audience) {}

  /**
   * What a link opens.
   *
   * @param recipient the sequence number of the entry that holds the recipient's address
   */
  record SurveyLink(Survey survey, long recipient, Instant expires) {}

  /**
   * One answer.
   *
   * @param answer the id of an option, or a comment
   */
  record SurveyAnswer(String id, String question, String answer) {}

  void addLink(PartnershipId partnership, ByteString hash, SurveyLink link);

  Optional<SurveyLink> link(PartnershipId partnership, ByteString hash);

  /**
   * Stores a reply.
   *
   * @throws WriteConflictException if the recipient has already replied
   */
  void reply(PartnershipId partnership, Survey survey, long recipient, List<SurveyAnswer> answers);

  /** Returns the recipients who have replied. */
  Set<Long> replied(PartnershipId partnership, Survey survey);

  /** Returns the answers in the order of their random ids. */
  List<SurveyAnswer> answers(PartnershipId partnership, Survey survey);

  void removeAnswer(PartnershipId partnership, Survey survey, String id);
}
