package org.candour.application;

import jakarta.inject.Inject;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.candour.application.assurance.audit.AuditService;
import org.candour.application.assurance.learning.LearningService;
import org.candour.application.assurance.learning.SharingService;
import org.candour.application.assurance.learning.SurveyService;
import org.candour.application.assurance.scrutiny.ScrutinyAuditService;
import org.candour.application.assurance.scrutiny.ScrutinyService;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.access.AccessService;
import org.candour.application.cases.access.DeclarationService;
import org.candour.application.cases.files.AttachmentSearch;
import org.candour.application.cases.files.FileKeys;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.cases.letters.LetterService;
import org.candour.application.cases.matters.MatterService;
import org.candour.application.cases.notes.NoteService;
import org.candour.application.cases.notes.shared.SharedNoteService;
import org.candour.application.cases.overview.CaseOverviewService;
import org.candour.application.cases.returns.ReturnRequestService;
import org.candour.application.cases.returns.ReturnService;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.disclosure.ReferredTextService;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Store;
import org.candour.application.meetings.DutyService;
import org.candour.application.meetings.MatterFollowUp;
import org.candour.application.meetings.MeetingService;
import org.candour.application.meetings.business.BusinessService;
import org.candour.application.meetings.minutes.MinutesService;
import org.candour.application.messaging.mail.MailService;
import org.candour.application.people.InvitationAcceptance;
import org.candour.application.people.PeopleService;
import org.candour.application.people.organisations.OrganisationService;
import org.candour.application.policy.DraftService;
import org.candour.application.policy.PolicyUpdateService;
import org.candour.application.policy.SetupTaskService;
import org.candour.application.policy.TemplateService;
import org.candour.application.policy.VersionService;
import org.candour.application.policy.calendar.ClosureService;
import org.candour.application.policy.casemigration.BackgroundWorkTrigger;
import org.candour.application.policy.casemigration.CaseMigrationService;
import org.candour.application.policy.casemigration.DryRunService;
import org.candour.application.records.audittrail.AuditTrailService;
import org.candour.application.records.audittrail.ErasureCleanup;
import org.candour.application.records.erasure.ErasureService;
import org.candour.application.records.retention.RetentionService;
import org.candour.application.records.subjectaccess.SubjectAccessService;
import org.candour.application.reporting.board.BoardOverviewService;
import org.candour.application.reporting.comparison.ComparisonService;
import org.candour.application.reporting.history.HistoryService;
import org.candour.application.reporting.periodreports.FigureFreezer;
import org.candour.application.reporting.periodreports.PeriodReportService;
import org.candour.application.reviews.actions.ActionService;
import org.candour.application.reviews.commission.CommissionService;
import org.candour.application.reviews.contacts.ContactService;
import org.candour.application.reviews.documents.DocumentService;
import org.candour.application.reviews.reports.LetterheadService;
import org.candour.application.reviews.reports.ReportService;
import org.candour.application.work.home.HomeService;
import org.candour.application.work.reminders.NoticeService;
import org.candour.application.work.reminders.ReminderService;
import org.candour.application.work.worklist.ListService;
import org.candour.engine.assessment.Assessment;

/**
 * Facade over the application services, grouped by feature.
 *
 * <p>Every call names the partnership. The caller's permissions come from their appointments, which
 * are read in the same transaction.
 */
@SingletonBean
public class Casework {
  private final CommandRunner runner;
  private final QueryRunner queries;
  private final AttachmentSearch attachments;
  private final BackgroundWorkTrigger trigger = new BackgroundWorkTrigger();

  @Inject
  public Casework(
      Store store, ReferenceDataCache cache, InstantSource clock, FileStorageConfig files) {
    this(store, cache, clock, Optional.of(files.keys()));
  }

  /** Creates services that have no file key, so that searches do not read attachments. */
  public Casework(Store store, ReferenceDataCache cache, InstantSource clock) {
    this(store, cache, clock, Optional.empty());
  }

  private Casework(
      Store store, ReferenceDataCache cache, InstantSource clock, Optional<FileKeys> keys) {
    this.attachments = new AttachmentSearch(store, keys);
    this.runner = new CommandRunner(store, cache, clock, attachments::words);
    this.queries = new QueryRunner(store, cache, clock);
  }

  /** Returns the current time on the application clock. */
  public Instant now() {
    return queries.now();
  }

  public PartnershipService partnerships() {
    return new PartnershipService(queries);
  }

  public HomeService home() {
    return new HomeService(queries);
  }

  public ListService lists() {
    return new ListService(queries, attachments);
  }

  public CaseService cases() {
    return new CaseService(runner, queries, Casework::followUp);
  }

  private static boolean followUp(CommandContext context, CaseRow row, Assessment assessment) {
    boolean frozen = FigureFreezer.after(context, row, assessment);
    return MatterFollowUp.after(context, row, assessment) || frozen;
  }

  /** Returns the service for annual and highlight reports. */
  public PeriodReportService periodReports() {
    return new PeriodReportService(runner, queries, cases());
  }

  /** Returns the service for the partnership overview and its charts. */
  public BoardOverviewService boardOverview() {
    return new BoardOverviewService(queries);
  }

  /** Returns the service for risks, task groups and other work that is not a case. */
  public MatterService matters() {
    return new MatterService(cases(), queries);
  }

  public CaseOverviewService overview() {
    return new CaseOverviewService(queries);
  }

  public AccessService access() {
    return new AccessService(runner, queries);
  }

  public DeclarationService declarations() {
    return new DeclarationService(queries);
  }

  public MeetingService meetings() {
    return new MeetingService(runner, queries);
  }

  public ReferredTextService referredTexts() {
    return new ReferredTextService(runner, queries);
  }

  public BusinessService business() {
    return new BusinessService(runner, queries);
  }

  public MinutesService minutes() {
    return new MinutesService(runner, queries);
  }

  public DutyService duties() {
    return new DutyService(runner, queries);
  }

  public PeopleService people() {
    return new PeopleService(runner, queries);
  }

  /** Returns the service for the directory of named organisations. */
  public OrganisationService organisations() {
    return new OrganisationService(runner, queries);
  }

  /** Returns the service for reviews imported from a partnership's own records. */
  public HistoryService history() {
    return new HistoryService(runner, queries);
  }

  public InvitationAcceptance invitationAcceptance() {
    return new InvitationAcceptance(runner);
  }

  public MailService mail() {
    return new MailService(runner, queries);
  }

  public ReminderService reminders() {
    return new ReminderService(queries);
  }

  /** Returns the service that emails the notices required by the policy. */
  public NoticeService notices() {
    return new NoticeService(queries);
  }

  /** Returns the service for agency returns. */
  public ReturnService returns() {
    return new ReturnService(runner, queries);
  }

  /** Returns the service for requesting and chasing agency returns. */
  public ReturnRequestService returnRequests() {
    return new ReturnRequestService(runner, queries);
  }

  /** Returns the service for the actions that follow reviews. */
  public ActionService actions() {
    return new ActionService(runner, queries);
  }

  /** Returns the service for users' private notes. */
  public NoteService notes() {
    return new NoteService(queries);
  }

  /** Subject access requests. */
  public SubjectAccessService subjectAccess() {
    return new SubjectAccessService(queries, attachments);
  }

  public DocumentService documents() {
    return new DocumentService(runner, queries, attachments);
  }

  public AuditService audits() {
    return new AuditService(runner, queries);
  }

  public ReportService reports() {
    return new ReportService(runner, queries);
  }

  public LetterheadService letterhead() {
    return new LetterheadService(queries);
  }

  public CommissionService commissions() {
    return new CommissionService(runner, queries);
  }

  public SharedNoteService sharedNotes() {
    return new SharedNoteService(runner, queries);
  }

  /** Returns the service for findings, and for the learning of one case or matter. */
  public LearningService learning() {
    return new LearningService(runner, queries, MatterFollowUp::after);
  }

  /** Returns the service through which agencies answer bulletins and learning events. */
  public SharingService sharing() {
    return new SharingService(runner, queries);
  }

  /** Returns the service for the links of course surveys. */
  public SurveyService surveys() {
    return new SurveyService(queries.store(), queries.cache(), queries.clock());
  }

  public LetterService letters() {
    return new LetterService(queries);
  }

  public ContactService contacts() {
    return new ContactService(queries);
  }

  public ClosureService closures() {
    return new ClosureService(runner, queries);
  }

  public SetupTaskService setupTasks() {
    return new SetupTaskService(queries);
  }

  public DraftService drafts() {
    return new DraftService(runner, queries);
  }

  public VersionService versions() {
    return new VersionService(runner, queries);
  }

  /** Returns the service for the bundled policy templates. */
  public TemplateService templates() {
    return new TemplateService(queries);
  }

  /** The offer of a newer bundled version of a partnership's framework. */
  public PolicyUpdateService policyUpdates() {
    return new PolicyUpdateService(queries);
  }

  /** Returns the service for a scrutineer's audits and diary. */
  public ScrutinyAuditService scrutinyAudits() {
    return new ScrutinyAuditService(runner, queries);
  }

  /** Returns the service that compares a scrutineer's partnerships. */
  public ComparisonService comparisons() {
    return new ComparisonService(queries);
  }

  public ScrutinyService scrutiny() {
    return new ScrutinyService(runner, queries);
  }

  /** Returns the service for dry runs of a policy against open cases. */
  public DryRunService trials() {
    return new DryRunService(queries, trigger);
  }

  /** Returns the service that migrates cases to another policy version. */
  public CaseMigrationService moves() {
    return new CaseMigrationService(runner, queries, trigger);
  }

  /** Returns the trigger for newly queued background work. */
  BackgroundWorkTrigger backgroundWorkTrigger() {
    return trigger;
  }

  /** What is stored, and erasing chosen parts of it. */
  public ErasureService erasure() {
    return new ErasureService(runner, queries);
  }

  /** Completes erasures in the background. */
  public ErasureCleanup erasureCleanup() {
    return new ErasureCleanup(runner, queries);
  }

  /** Returns the service for retention periods and holds. */
  public RetentionService retention() {
    return new RetentionService(runner, queries);
  }

  public AuditTrailService auditTrail() {
    return new AuditTrailService(queries);
  }
}
