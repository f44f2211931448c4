package org.candour.application.common.journal;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.PropertyNamingStrategy;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.AuditCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.CommissionCommand;
import org.candour.application.common.command.ContactCommand;
import org.candour.application.common.command.HistoryCommand;
import org.candour.application.common.command.ImportPeople;
import org.candour.application.common.command.LearningCommand;
import org.candour.application.common.command.PeriodReportCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.PublicationCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.ReportCommand;
import org.candour.application.common.command.ReturnRequestCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.ScrutinyAuditCommand;
import org.candour.application.common.command.ScrutinyCommand;
import org.candour.application.common.command.SealedTypes;
import org.candour.application.common.command.StoredNames;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.ChairTurn;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CaseMigrationEvent;
import org.candour.domain.journal.ChallengeSubject;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.EntryContent;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.PublicReferralEvent;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.PublishedFileKind;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.SamplingEvent;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.journal.Sitting;
import org.candour.domain.tenancy.PersonId;

/**
 * Serialises journal entries in format 1, which is JSON.
 *
 * <p>The bytes are stored and hashed as written and are never re-serialised. Personal values are
 * replaced by commitments (salted hashes). Names come from {@link StoredNames}, not from Java.
 */
public final class JournalFormat {
  /**
   * The format version. A later format gets a higher number, and this one must always remain
   * readable.
   */
  static final int NUMBER = 1;

  public static final ObjectMapper JSON = mapper();

  private static final ObjectReader ENTRY_READER = JSON.readerFor(EntryContent.class);
  private static final ObjectReader VALUE_READER = JSON.readerFor(Value.class);

  private JournalFormat() {}

  public static byte[] write(EntryContent content) {
    return bytes(content);
  }

  public static EntryContent read(byte[] stored, int format) {
    if (format != NUMBER) {
      throw new IllegalArgumentException(
          "journal format " + format + " is not known to this release");
    }
    return parse(stored, ENTRY_READER, EntryContent.class);
  }

  public static byte[] writeValue(Value value) {
    try {
      return JSON.writerFor(Value.class).writeValueAsBytes(value);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static Value readValue(byte[] stored) {
    return parse(stored, VALUE_READER, Value.class);
  }

  /**
   * Serialises a command, to check whether an idempotency key is being reused for the same request.
   */
  public static byte[] request(Object command, CommandOptions options) {
    return bytes(new Object[] {command, options.basis(), options.happened(), options.why()});
  }

  private static byte[] bytes(Object content) {
    try {
      return JSON.writeValueAsBytes(content);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static <T> T parse(byte[] stored, ObjectReader reader, Class<T> type) {
    try {
      return type.cast(reader.readValue(stored));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static ObjectMapper mapper() {
    JsonMapper mapper =
        JsonMapper.builder()
            .addModule(new Jdk8Module())
            .addModule(new JavaTimeModule())
            .addModule(JournalSerialisers.module())
            .propertyNamingStrategy(new StoredNamingStrategy())
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .addMixIn(JournalEvent.class, EventMixin.class)
            .addMixIn(Value.class, SubtypeMixin.class)
            .addMixIn(Holding.class, SubtypeMixin.class)
            .addMixIn(Value.Personal.class, PersonalValueMixin.class)
            .addMixIn(PersonId.class, PersonIdMixin.class)
            .addMixIn(Sitting.class, SittingMixin.class)
            .addMixIn(PublicationEvent.ReleasePrepared.class, ThemesMixin.class)
            .addMixIn(PublicationCommand.PrepareRelease.class, PrepareReleaseMixin.class)
            .addMixIn(DecisionEvent.DecisionMade.class, DecisionMixin.class)
            .addMixIn(DecisionEvent.DisagreementSettled.class, SkippedMixin.class)
            .addMixIn(DecisionEvent.EndorsementGiven.class, EndorsementMixin.class)
            .addMixIn(ProgressEvent.StepDone.class, StepDoneMixin.class)
            .addMixIn(SamplingEvent.SampleDrawn.class, SampleMixin.class)
            .addMixIn(ScrutinyEvent.ScrutinyNoted.class, ScrutinyNoteMixin.class)
            .addMixIn(ScrutinyCommand.NoteScrutiny.class, ScrutinyNoteMixin.class)
            .addMixIn(ReportEvent.ReportSubmitted.class, ReportSubmittedMixin.class)
            .addMixIn(ReportEvent.ReportFiguresFrozen.class, FiguresFrozenMixin.class)
            .addMixIn(AuditCommand.AnswerAudit.class, AnswerAuditMixin.class)
            .addMixIn(HistoryCommand.RemoveHistory.class, KeepFiguresMixin.class)
            .addMixIn(ReportEvent.ReportRedirected.class, ReportRedirectedMixin.class)
            .addMixIn(ReportCommand.SaveReportSection.class, SaveSectionMixin.class)
            .addMixIn(ActionCommand.AnswerRecommendation.class, AnswerRecommendationMixin.class)
            .addMixIn(PeriodReportCommand.WriteSection.class, TextFormatMixin.class)
            .addMixIn(ScrutinyAuditCommand.SaveScrutinyReport.class, TextFormatMixin.class)
            .addMixIn(FileEvent.FileAttached.class, FileAttachedMixin.class)
            .addMixIn(PersonCommand.NamePerson.class, AddressMixin.class)
            .addMixIn(CommissionCommand.AppointReviewer.class, AddressMixin.class)
            .addMixIn(PublicReferralCommand.AddReferral.class, AddReferralMixin.class)
            .addMixIn(PublicReferralCommand.PersonChoice.class, AddReferralMixin.class)
            .addMixIn(ImportPeople.class, ImportPeopleMixin.class)
            .addMixIn(CaseMigrationEvent.CaseMigrated.class, CaseMigratedMixin.class)
            .addMixIn(ReviewEvent.CaseOpened.class, CaseOpenedMixin.class)
            .addMixIn(ReviewEvent.ReviewOpened.class, OpenedMixin.class)
            .addMixIn(PublicReferralEvent.PublicReferralRedacted.class, RedactedMixin.class)
            .addMixIn(CorrectionEvent.Corrected.class, CorrectedMixin.class)
            .addMixIn(ReferralCommand.Refer.class, ReferMixin.class)
            .addMixIn(PublicReferralCommand.AcceptReferral.class, AcceptReferralMixin.class)
            .addMixIn(ReviewCommand.OpenReview.class, OpenReviewMixin.class)
            .addMixIn(ReferralCommand.ReferredFamily.class, ReferredFamilyMixin.class)
            .addMixIn(ActionCommand.AgreeActions.Agreed.class, NewActionMixin.class)
            .addMixIn(PublicReferralCommand.ContactWarning.class, ContactWarningMixin.class)
            .addMixIn(ReturnRequestCommand.RequestReturns.class, RequestReturnsMixin.class)
            .addMixIn(AppointmentCommand.EndAppointment.class, EndAppointmentMixin.class)
            .addMixIn(ContactCommand.RecordContact.class, RecordContactMixin.class)
            .addMixIn(ActionCommand.AgreeActions.class, AgreeActionsMixin.class)
            .addMixIn(AgendaCommand.DisagreeOnItem.class, DisagreeOnItemMixin.class)
            .addMixIn(LearningCommand.ClassifyFinding.class, ClassifyFindingMixin.class)
            .build();
    subtypes(mapper, JournalEvent.class);
    subtypes(mapper, Value.class);
    subtypes(mapper, Holding.class);
    return mapper;
  }

  private static void subtypes(ObjectMapper mapper, Class<?> family) {
    for (Class<?> type : SealedTypes.leaves(family).toList()) {
      mapper.registerSubtypes(new NamedType(type, StoredNames.of(type)));
    }
  }

  private static final class StoredNamingStrategy extends PropertyNamingStrategy {
    private static final long serialVersionUID = 1;

    @Override
    public String nameForGetterMethod(MapperConfig<?> config, AnnotatedMethod part, String java) {
      return name(part, java);
    }

    @Override
    public String nameForConstructorParameter(
        MapperConfig<?> config, AnnotatedParameter part, String java) {
      return name(part, java);
    }

    private static String name(AnnotatedMember part, String java) {
      Class<?> type = part.getDeclaringClass();
      return type.isRecord() ? StoredNames.component(type, java) : java;
    }
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
  private interface EventMixin {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "is")
  private interface SubtypeMixin {}

  /** Keeps the content of a personal value out of the stored entry. */
  @JsonIgnoreProperties("content")
  private interface PersonalValueMixin {}

  /** Omits empty choices, to match requests serialised before they existed. */
  interface AddReferralMixin {
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    List<PublicReferralCommand.PersonChoice> people();

    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    List<PublicReferralCommand.ContactWarning> warnings();

    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    List<String> replacing();
  }

  /** Omits a missing layout, to match entries written before the field existed. */
  interface FiguresFrozenMixin {
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    Optional<Integer> layout();
  }

  /** Omits a confirmation that was not given, to match requests serialised before it existed. */
  interface AnswerAuditMixin {
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    boolean negativesConfirmed();
  }

  /** Omits the usual choice, to match requests serialised before there was another. */
  interface KeepFiguresMixin {
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    boolean keepFigures();
  }

  /** Omits empty values, which a reader treats as unknown. */
  interface SittingMixin {
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    Map<String, Integer> filled();

    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    Set<ChairTurn> aside();
  }

  /**
   * Omits the sitting if there was no meeting, to match entries written before the field existed.
   */
  interface EndorsementMixin {
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    Optional<Sitting> sitting();
  }

  /**
   * Omits the author and notice if no approval or email was involved, to match entries written
   * before these fields existed.
   */
  interface StepDoneMixin {
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    Optional<PersonId> writtenBy();

    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    Optional<Long> notice();
  }

  /** Omits a missing lead officer, to match entries written before the field existed. */
  interface CaseOpenedMixin {
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    Optional<PersonId> lead();
  }

  /** Omits the flag when it is false, to match entries written before it existed. */
  interface CaseMigratedMixin {
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    boolean keepsRequests();
  }

  /** Omits an empty list of skipped steps, to match entries written before the field existed. */
  interface SkippedMixin {
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    List<String> skipped();
  }

  /** Omits an empty list of members, to match entries written before the field existed. */
  interface DecisionMixin extends SkippedMixin {
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    List<Attendee> agreedBy();
  }

  /** Omits a missing subject, to match notes written before the field existed. */
  interface ScrutinyNoteMixin {
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    Optional<ChallengeSubject> about();
  }

  /** Omits the first layout, to match entries written before the field existed. */
  interface ReportSubmittedMixin {
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    Optional<Integer> layout();

    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    Optional<Integer> meanings();
  }

  /** Omits missing meanings, to match entries written before the field existed. */
  interface ReportRedirectedMixin {
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    Optional<Integer> meanings();
  }

  /** Omits the plain format, to match requests serialised before there was another. */
  interface TextFormatMixin {
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    boolean markdown();
  }

  /** Omits empty answers, to match requests serialised before the field existed. */
  interface SaveSectionMixin extends TextFormatMixin {
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    Optional<List<String>> recommendations();

    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    Map<String, String> answers();

    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    Map<Integer, Integer> earlierBoxes();
  }

  /** Omits what is not set, to match requests serialised before the field existed. */
  interface AnswerRecommendationMixin {
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    boolean reworded();
  }

  /** Omits an empty list, to match requests serialised before the field existed. */
  interface ImportPeopleMixin {
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    List<String> ended();
  }

  /** Omits what is not set, to match entries written before the fields existed. */
  interface OpenedMixin {
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    boolean countsWaits();

    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    Optional<Long> decidedAt();
  }

  /** Omits empty positions, to match entries written before the field existed. */
  interface RedactedMixin {
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    Map<String, String> kept();
  }

  /** Omits an absent redaction, to match entries written before the field existed. */
  interface CorrectedMixin {
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    Optional<CorrectionEvent.Corrected.Redaction> redaction();
  }

  /** Omits an absent audit, to match entries written before the field existed. */
  interface SampleMixin {
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    Optional<String> audit();
  }

  /** Omits empty themes, to match what was serialised before the field existed. */
  interface ThemesMixin {
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    List<String> themes();
  }

  /** Also omits empty names and kinds, for the same reason. */
  interface PrepareReleaseMixin extends ThemesMixin {
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    String otherNames();

    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    Map<Long, PublishedFileKind> kinds();
  }

  /** Omits an absent document, to match entries written before the field existed. */
  interface FileAttachedMixin {
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    Optional<FileEvent.VersionOf> document();
  }

  /** Omits an absent address, to match requests serialised before the field existed. */
  interface AddressMixin {
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    Optional<String> address();
  }

  /** Omits an absent {@code how}, to match requests serialised before the field existed. */
  interface AgreeActionsMixin {
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    Optional<String> how();
  }

  /** Omits an absent answer, to match requests serialised before the field existed. */
  interface ContactWarningMixin {
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    Optional<Boolean> hideAddress();
  }

  /** Omits an empty list of those left out, to match requests serialised before it existed. */
  interface RequestReturnsMixin {
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    Set<String> leftOut();
  }

  /** Omits an absent measure or type, to match requests serialised before the fields existed. */
  interface NewActionMixin {
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    Optional<String> measure();

    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    Optional<String> type();
  }

  interface ClassifyFindingMixin {
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    Optional<String> text();
  }

  interface EndAppointmentMixin {
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    Optional<Boolean> otherRoles();
  }

  interface RecordContactMixin {
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    Optional<String> publicationView();
  }

  /** Omits an absent proposal, to match requests serialised before its fields existed. */
  interface DisagreeOnItemMixin {
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    Optional<String> option();

    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    Map<String, Value> answers();
  }

  /** Omits an absent choice, to match requests serialised before the field existed. */
  interface OpenReviewMixin {
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    Optional<Set<String>> replaces();
  }

  /** Omits an absent type or answers, to match requests serialised before the fields existed. */
  interface AcceptReferralMixin {
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    Optional<String> type();

    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    Map<String, Value> answers();
  }

  /** Omits an absent family, to match requests serialised before the field existed. */
  interface ReferMixin {
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    Optional<ReferralCommand.ReferredFamily> family();
  }

  /** Omits absent subjects, to match requests serialised before the field existed. */
  interface ReferredFamilyMixin {
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    Map<Integer, Map<String, Value>> subjects();
  }

  private abstract static class PersonIdMixin {
    @JsonValue
    abstract String value();
  }
}
