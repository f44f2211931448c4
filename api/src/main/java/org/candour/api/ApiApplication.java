package org.candour.api;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;
import java.util.Map;
import java.util.Set;
import org.candour.api.actions.ActionResource;
import org.candour.api.actions.ActionsResource;
import org.candour.api.admin.OperatorResource;
import org.candour.api.audittrail.ExportResource;
import org.candour.api.audittrail.RefusalsResource;
import org.candour.api.audittrail.SigningKeysResource;
import org.candour.api.audittrail.TreeHeadsResource;
import org.candour.api.calendar.ClosuresResource;
import org.candour.api.cases.AccessRequestsResource;
import org.candour.api.cases.CaseAccessLogResource;
import org.candour.api.cases.CaseAccessResource;
import org.candour.api.cases.CaseSearchResource;
import org.candour.api.cases.CasesResource;
import org.candour.api.cases.JournalResource;
import org.candour.api.cases.NoticesResource;
import org.candour.api.cases.PaperResource;
import org.candour.api.cases.PartnershipAccessLogResource;
import org.candour.api.cases.PreviousReferralsResource;
import org.candour.api.cases.ReferralFormsResource;
import org.candour.api.cases.WorkListResource;
import org.candour.api.files.CaseFilesResource;
import org.candour.api.files.MeetingFilesResource;
import org.candour.api.filter.ApiRateLimitFilter;
import org.candour.api.filter.ApiVersionFilter;
import org.candour.api.filter.AuthenticationFilter;
import org.candour.api.filter.BodySizeLimitFilter;
import org.candour.api.filter.FormRejectionFilter;
import org.candour.api.filter.GzipResponseFilter;
import org.candour.api.filter.NoStoreFilter;
import org.candour.api.filter.UnknownParametersFilter;
import org.candour.api.frameworks.CallerResource;
import org.candour.api.frameworks.CaseMigrationResource;
import org.candour.api.frameworks.DraftDryRunResource;
import org.candour.api.frameworks.FrameworkCheckResource;
import org.candour.api.frameworks.FrameworksResource;
import org.candour.api.frameworks.PartnershipsResource;
import org.candour.api.frameworks.PolicyResource;
import org.candour.api.json.JsonMessageBodyProvider;
import org.candour.api.letters.LetterResource;
import org.candour.api.lists.SpreadsheetsResource;
import org.candour.api.meetings.DutiesResource;
import org.candour.api.meetings.MeetingsResource;
import org.candour.api.minutes.MinutesResource;
import org.candour.api.notes.PrivateNotesResource;
import org.candour.api.notes.PrivateTasksResource;
import org.candour.api.packs.MeetingPacksResource;
import org.candour.api.packs.ReviewPacksResource;
import org.candour.api.people.JoinResource;
import org.candour.api.people.MailResource;
import org.candour.api.people.PeopleResource;
import org.candour.api.policy.ConfirmedInterpretationsResource;
import org.candour.api.policy.DraftsResource;
import org.candour.api.policy.PolicyTextDryRunResource;
import org.candour.api.policy.PolicyUpdateResource;
import org.candour.api.policy.ProposalsResource;
import org.candour.api.policy.TemplatesResource;
import org.candour.api.policy.VersionsResource;
import org.candour.api.problem.ProblemMapper;
import org.candour.api.retention.ErasureResource;
import org.candour.api.retention.RetentionResource;
import org.candour.api.returns.AgencyMailsResource;
import org.candour.api.returns.ReturnResource;
import org.candour.api.sandbox.SandboxResource;
import org.candour.api.scrutiny.PartnershipComparisonResource;
import org.candour.api.scrutiny.ReviewStatisticsResource;
import org.candour.api.scrutiny.SamplesResource;
import org.candour.api.subjectaccess.SubjectAccessResource;
import org.candour.api.webhooks.WebhooksResource;
import org.candour.http.EndpointNameFilter;
import org.eclipse.microprofile.auth.LoginConfig;

/**
 * The JAX-RS application for the REST API at {@code /api}.
 *
 * <p>Classes are listed explicitly because two applications share one WAR, and scanning would
 * expose each one's resources in the other.
 */
@ApplicationScoped
@ApplicationPath("/api")
@LoginConfig(authMethod = "MP-JWT", realmName = "candour")
public class ApiApplication extends Application {
  @Override
  public Set<Class<?>> getClasses() {
    return Set.of(
        PartnershipsResource.class,
        OperatorResource.class,
        CallerResource.class,
        FrameworksResource.class,
        FrameworkCheckResource.class,
        PolicyResource.class,
        DraftsResource.class,
        ProposalsResource.class,
        VersionsResource.class,
        TemplatesResource.class,
        PolicyUpdateResource.class,
        ConfirmedInterpretationsResource.class,
        SandboxResource.class,
        CasesResource.class,
        ReferralFormsResource.class,
        NoticesResource.class,
        CaseSearchResource.class,
        SubjectAccessResource.class,
        PreviousReferralsResource.class,
        AgencyMailsResource.class,
        JournalResource.class,
        CaseAccessResource.class,
        AccessRequestsResource.class,
        ExportResource.class,
        TreeHeadsResource.class,
        SigningKeysResource.class,
        RefusalsResource.class,
        PaperResource.class,
        ReturnResource.class,
        ActionsResource.class,
        ActionResource.class,
        CaseFilesResource.class,
        MeetingFilesResource.class,
        ReviewPacksResource.class,
        MeetingPacksResource.class,
        MinutesResource.class,
        CaseAccessLogResource.class,
        PartnershipAccessLogResource.class,
        WorkListResource.class,
        SpreadsheetsResource.class,
        LetterResource.class,
        PrivateNotesResource.class,
        PrivateTasksResource.class,
        MeetingsResource.class,
        PartnershipComparisonResource.class,
        ReviewStatisticsResource.class,
        SamplesResource.class,
        CaseMigrationResource.class,
        DraftDryRunResource.class,
        PolicyTextDryRunResource.class,
        DutiesResource.class,
        ClosuresResource.class,
        MailResource.class,
        WebhooksResource.class,
        RetentionResource.class,
        ErasureResource.class,
        PeopleResource.class,
        JoinResource.class,
        ProblemTypesResource.class,
        OpenApiResource.class,
        FrameworkLanguageResource.class,
        JsonMessageBodyProvider.class,
        ProblemMapper.class,
        AuthenticationFilter.class,
        ApiVersionFilter.class,
        UnknownParametersFilter.class,
        FormRejectionFilter.class,
        ApiRateLimitFilter.class,
        EndpointNameFilter.class,
        BodySizeLimitFilter.class,
        GzipResponseFilter.class,
        NoStoreFilter.class);
  }

  /**
   * Keeps {@code Location} headers relative, so that they do not echo the untrusted {@code Host}
   * header, and disables WADL because the API has an OpenAPI specification.
   */
  @Override
  public Map<String, Object> getProperties() {
    return Map.of(
        "jersey.config.server.headers.location.relative.resolution.disabled",
        true,
        "jersey.config.server.wadl.disableWadl",
        true);
  }
}
