openapi: "3.0.3"
info:
  title: Candour
  version: "1"
  description: |
    The REST API for multi-tenant safeguarding practice reviews. Each partnership has its own framework.

    This is the description of 2027-01-02: that date is the API version. Clients can request it by sending the
    header `Candour-Description: 2027-01-02` with every request. Enum codes added later are returned only to
    clients that request a newer version. Other clients get the nearest code that they know.

    * The token identifies the caller and the URL identifies the partnership. Permissions come from the
      caller's appointments. A resource in another partnership gets the same response as one that does not exist.
    * Dates are in Europe/London (`2026-01-14`). Timestamps include their offset (`2026-01-14T09:15:00Z`) and
      have microsecond precision. Input must be in the years 1900 to 2150; calculated dates can be later.
    * In requests, a short text is one line of at most 200 characters, and a narrative has at most 20,000.
    * Absent values are omitted; responses never contain null.
    * Operations that depend on the state that the caller saw require its ETag as `If-Match` (optimistic locking).
    * An `Idempotency-Key` makes a request safe to retry, in the operations that list that header.
    * Unknown query parameters are ignored and listed in the response header `Candour-Unknown-Parameters`, with
      a suggested spelling: `pge (page?), colour`. Unknown fields in a request body are rejected.
    * With `Accept-Encoding: gzip`, a case, its journal and the case list are compressed. The ETag is the same.
    * Every request is atomic.
servers:
- url: /api
security:
- signIn: []
tags:
- name: partnerships
  description: The caller's partnerships and their frameworks.
- name: cases
  description: Referrals, case assessments and journal entries.
- name: matters
  description: Risks, task groups and other work that is about no person. Matters are in no list of cases, change feed or webhook.
- name: learning
  description: Findings and their themes, bulletins, learning events, courses and surveys.
- name: meetings
  description: Meetings of bodies, with agenda items, attendance, quorum and decisions.
- name: scrutiny
  description: Reports and audit samples across the partnerships that appointed an independent scrutineer.
- name: record
  description: 'The audit trail: exports and proofs that can be verified offline, signed tree heads and public keys.'
- name: people
  description: A partnership's people, their roles and the partnership journal.
- name: retention
  description: Records due for disposal, legal holds and erasure of whole records.
- name: subject-access
  description: Finding the data held about a person and downloading it as a bundle.
- name: callbacks
  description: Webhooks that notify other systems when a case changes.
- name: policy
  description: Policy drafts, approval and version comparison.
- name: operator
  description: Creating and closing partnerships. Operators only.
- name: about
  description: This OpenAPI specification and the problem types.
paths:
  /openapi:
    get:
      operationId: getDescription
      tags:
      - about
      summary: Get this OpenAPI specification
      security: []
      responses:
        "200":
          description: The specification in YAML.
          content:
            application/yaml:
              schema:
                type: string
        default:
          $ref: "#/components/responses/AnyProblem"
  /language/reference:
    get:
      operationId: getLanguageReference
      tags:
      - about
      summary: Get the framework language reference
      security: []
      responses:
        "200":
          description: A section for each part, in Markdown.
          content:
            text/markdown:
              schema:
                type: string
        default:
          $ref: "#/components/responses/AnyProblem"
  /language/schema:
    get:
      operationId: getLanguageSchema
      tags:
      - about
      summary: Get the JSON Schema of the framework language
      security: []
      responses:
        "200":
          description: A JSON Schema (draft 2020-12) for validating a framework in an editor.
          content:
            application/schema+json:
              schema:
                type: string
        default:
          $ref: "#/components/responses/AnyProblem"
  /problems/{problem}:
    parameters:
    - name: problem
      in: path
      required: true
      description: The last path segment of a problem's type.
      schema:
        type: string
        example: refused
    get:
      operationId: getProblemType
      tags:
      - about
      summary: Get the explanation of a problem type
      security: []
      responses:
        "200":
          description: A short text.
          content:
            text/plain:
              schema:
                type: string
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /scrutiny/workspaces:
    get:
      operationId: listScrutinyWorkspaces
      tags:
      - scrutiny
      summary: List the caller’s scrutiny work in every partnership
      description: "404 unless the caller scrutinises a partnership."
      responses:
        "200":
          description: The current state.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ScrutinyWorkspaces"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/scrutiny/audits:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: getScrutinyWorkspace
      tags:
      - scrutiny
      summary: List audits, with the caller’s tasks and diary
      description: For those who scrutinise the partnership, and its business unit.
      responses:
        "200":
          description: The current state.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ScrutinyWorkspace"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: beginScrutinyAudit
      tags:
      - scrutiny
      summary: Begin an audit
      description: If one of that type is under way, it is returned instead.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ScrutinyAuditToBegin"
            examples:
              example:
                value:
                  type: decision-audit
      responses:
        "201":
          description: The current state.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ScrutinyAudit"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/scrutiny/audits/{reference}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: getScrutinyAudit
      tags:
      - scrutiny
      summary: Get an audit
      description: For anyone who can open its matter.
      responses:
        "200":
          description: The current state.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ScrutinyAudit"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/scrutiny/audits/{reference}/entries:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    post:
      operationId: recordOnScrutinyAudit
      tags:
      - scrutiny
      summary: Take the sample, save a worksheet, or save or submit the report
      description: Only for the person who carries out the audit. Submitting meets the recurring duty and opens the board’s response.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ScrutinyAuditEntry"
            examples:
              example:
                value:
                  do: save-worksheet
                  position: 1
                  answers:
                    scrutiny-verdict: agree
      responses:
        "200":
          description: The current state.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ScrutinyAudit"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/scrutiny/audits/{reference}/worksheets/{place}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    - name: place
      in: path
      required: true
      description: The position in the sample, from 1.
      schema:
        type: integer
    get:
      operationId: getScrutinyWorksheet
      tags:
      - scrutiny
      summary: Get a worksheet
      description: Only for the audit’s author. Recorded in the case’s access log.
      responses:
        "200":
          description: The current state.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ScrutinyWorksheet"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/scrutiny/audits/{reference}/worksheets/{place}/files/{file}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    - name: place
      in: path
      required: true
      description: The position in the sample, from 1.
      schema:
        type: integer
    - name: file
      in: path
      required: true
      description: The id of a file on the worksheet.
      schema:
        type: string
    get:
      operationId: getScrutinyWorksheetFile
      tags:
      - scrutiny
      summary: Download a file on a worksheet
      description: This works while the case is blind.
      responses:
        "200":
          description: The file, as a download.
          content:
            application/octet-stream:
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/scrutiny/audits/{reference}/report:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: getScrutinyReport
      tags:
      - scrutiny
      summary: Get an audit’s report
      description: The author’s draft or, once submitted, the report. 404 for anyone else’s draft.
      responses:
        "200":
          description: The current state.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ScrutinyReport"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/scrutiny/audits/{reference}/report/word:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: getScrutinyReportWord
      tags:
      - scrutiny
      summary: Download an audit’s report for Word
      description: The author’s draft or, once submitted, the report. 404 for anyone else’s draft.
      responses:
        "200":
          description: The file, as a download.
          content:
            application/vnd.openxmlformats-officedocument.wordprocessingml.document:
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/scrutiny/audits/{reference}/report/pdf:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: getScrutinyReportPdf
      tags:
      - scrutiny
      summary: Download an audit’s report as a PDF
      description: The author’s draft or, once submitted, the report. 404 for anyone else’s draft.
      responses:
        "200":
          description: The file, as a download.
          content:
            application/pdf:
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/scrutiny/diary:
    parameters:
    - $ref: "#/components/parameters/partnership"
    post:
      operationId: recordInScrutinyDiary
      tags:
      - scrutiny
      summary: Add, replace or remove a diary entry
      description: A one-to-one that has happened meets the recurring duty that opens the diary.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ScrutinyDiaryChange"
            examples:
              example:
                value:
                  do: save-diary-entry
                  activity: one-to-one
                  "on": "2026-01-14"
                  subject: Director of Children’s Services
      responses:
        "200":
          description: The current state.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ScrutinyWorkspace"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/scrutiny/samples:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listSamples
      tags:
      - scrutiny
      summary: List audit samples, newest first
      description: Scrutineers and the business unit only; 404 for others. Recorded in the access log.
      responses:
        "200":
          description: The samples, without their cases. Each has the parameters needed to reproduce it, as far as the caller may see them.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Samples"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: drawSample
      tags:
      - scrutiny
      summary: Draw a sample of cases for an audit
      description: |
        Scrutineers only. Each eligible case is ranked by the SHA-256 of the seed, a space and its reference, and the
        lowest are selected. The sample is recorded in the partnership journal and cannot be withdrawn. Refused if
        there are no eligible cases.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SampleToDraw"
            examples:
              rapid-reviews:
                summary: Seven of one year's cases with a rapid review
                value:
                  from: "2025-04-01"
                  to: "2026-03-31"
                  concept: rapid review
                  size: 7
                  seed: "48213377"
      responses:
        "201":
          description: The sample. `Location` is its URL.
          headers:
            Location:
              schema:
                type: string
                format: uri-reference
              description: The path of the sample.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Sample"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/scrutiny/samples/{place}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: place
      in: path
      required: true
      description: The sequence number of the sample's entry in the partnership journal.
      schema:
        type: integer
        format: int64
        minimum: 1
    get:
      operationId: getSample
      tags:
      - scrutiny
      summary: Get a sample with its cases and the result of repeating the draw
      description: |
        Scrutineers and the business unit only; 404 for others. Recorded in the access log of each sampled case. If
        the set of eligible cases has changed, the draw is not repeated, because it would produce a different sample.
      responses:
        "200":
          description: The sampled cases that the caller can access, in draw order.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Sample"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/audit:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: getAudit
      tags:
      - matters
      summary: Get an audit's questions, subjects, progress and urgent concerns
      description: An agency sees only its own part. Returns 404 for a case, or a matter that is not an audit.
      responses:
        "200":
          description: The audit.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Audit"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/audit/forms/{agency}/{subject}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    - name: agency
      in: path
      required: true
      description: An agency that is asked.
      schema:
        type: string
        maxLength: 80
    - name: subject
      in: path
      required: true
      description: A subject's id, or `self` in a self-assessment.
      schema:
        type: string
        maxLength: 80
    get:
      operationId: getAuditForm
      tags:
      - matters
      summary: Get one agency's answers about one subject
      description: The agency's own people also get its draft, which in a self-assessment starts from last time's answers.
      responses:
        "200":
          description: The form.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AuditForm"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/audit/spreadsheet:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: getAuditSheet
      tags:
      - matters
      summary: Export an audit's grid, answers and grades as a spreadsheet
      responses:
        "200":
          description: An Excel workbook, as a download.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/audit/report:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: getAuditReport
      tags:
      - matters
      summary: Get the report that is drafted from an audit
      description: |
        Not found if the caller cannot read every agency's answers, or a report written elsewhere was sent instead.
      responses:
        "200":
          description: The report.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DraftedAuditReport"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/audit/report/sections/{section}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    - name: section
      in: path
      required: true
      description: The section's id, from the report.
      schema:
        type: string
        maxLength: 100
    post:
      operationId: saveAuditReportSection
      tags:
      - matters
      summary: Save a section of an audit's report
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AuditReportText"
            example:
              text: Neglect was recognised late.
      responses:
        "200":
          description: The report.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DraftedAuditReport"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "412":
          $ref: "#/components/responses/DraftChanged"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/audit/report/submission:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    post:
      operationId: sendAuditReport
      tags:
      - matters
      summary: Send an audit's report for approval
      description: |
        Attaches the PDF as the next version of `document`, and completes `step`.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AuditReportSubmission"
            example: {}
      responses:
        "200":
          description: The report.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DraftedAuditReport"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/audit/report/word:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: getAuditReportWord
      tags:
      - matters
      summary: Download an audit's report as a Word document
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/audit/report/pdf:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: getAuditReportPdf
      tags:
      - matters
      summary: Download an audit's report as a tagged PDF
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/audit/entries:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    post:
      operationId: recordOnAudit
      tags:
      - matters
      summary: Set up, answer or moderate an audit, or raise an urgent concern
      description: |
        `do` selects the operation. Send the audit by requesting the returns of its `step`, which freezes the questions. An agency's last form completes its return. Maximum body size: 256 kB.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AuditEntry"
            example:
              do: record-audit-subject
              name: Sam Example
              born: "2015-03-02"
      responses:
        "200":
          description: The audit.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Audit"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/learning:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listLearning
      tags:
      - learning
      summary: List themes, findings and recommendations
      description: |
        Covers the reviews that the caller can read, imported history for the business unit and the scrutineer, and findings that are shared with the partnership. Each case shown is recorded in its access log.
      parameters:
      - name: theme
        in: query
        description: Only this theme, and those that count as it.
        schema:
          type: string
      - name: kind
        in: query
        description: Only this kind of item.
        schema:
          type: string
          enum:
          - findings
          - good-practice
          - repeated
          - recommendations
      - name: text
        in: query
        description: Only items with similar wording.
        schema:
          type: string
      - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: A page of 20, newest first or most similar first.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Learning"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/learning/shared:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listSharedLearning
      tags:
      - learning
      summary: List bulletins and learning events
      description: |
        Every bulletin, and the events that the caller's agency is invited to or whose review they read.
      responses:
        "200":
          description: The list, newest first.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SharedLearningList"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/learning/shared/{learningItem}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: learningItem
      in: path
      required: true
      description: The id of a bulletin or learning event.
      schema:
        type: string
    get:
      operationId: getSharedLearning
      tags:
      - learning
      summary: Get a bulletin or learning event
      description: |
        Needs no access to the case that it came from.
      responses:
        "200":
          description: The bulletin or event.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SharedLearning"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: answerSharedLearning
      tags:
      - learning
      summary: Answer a bulletin or learning event
      description: |
        An agency answers for itself, and the business unit for any agency. A later answer replaces an earlier one.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SharingEntry"
            example:
              do: confirm-shared
              agency: police
              "on": "2026-06-09"
              briefed: All custody sergeants, at their shift briefings.
      responses:
        "200":
          description: The updated bulletin or event.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SharedLearning"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/learning/shared/{learningItem}/files/{number}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: learningItem
      in: path
      required: true
      description: The id of a bulletin or learning event.
      schema:
        type: string
    - name: number
      in: path
      required: true
      description: The position of the file, from 1.
      schema:
        type: integer
        minimum: 1
    get:
      operationId: getBulletinFile
      tags:
      - learning
      summary: Download a file of a bulletin
      description: |
        The file is named after the bulletin.
      responses:
        "200":
          description: The file.
          content:
            application/octet-stream:
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/participants/import:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    - name: review
      in: path
      required: true
      description: The id of the course within the case or matter.
      schema:
        type: string
    post:
      operationId: importParticipants
      tags:
      - learning
      summary: Preview or import the participants of a course from a spreadsheet or Word table
      description: For those who may add to the course. Without `save`, nothing changes. Repeating a request adds nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ImportRequest"
      responses:
        "200":
          description: What was imported, or would be.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/HistoryImport"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/learning:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: getCaseLearning
      tags:
      - learning
      summary: Get the learning of a case or matter
      description: |
        Only for those who can read a review of it in full. Each finding and recommendation comes with earlier ones.
      responses:
        "200":
          description: The learning of each review that the caller reads.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CaseLearning"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: recordLearning
      tags:
      - learning
      summary: Record a finding, a learning event or part of a course
      description: |
        To withdraw a finding or a participant, send `correct` to the case with its `place`. A bulletin is sent as a publication. Maximum body size: 256 kB.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/LearningEntry"
            example:
              do: record-finding
              review: review-1
              text: Missed appointments were not followed up.
              themes:
              - neglect
      responses:
        "200":
          description: The updated learning.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CaseLearning"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /survey:
    post:
      operationId: useSurveyLink
      tags:
      - learning
      summary: Read or answer a course survey
      security: []
      description: |
        The link is the only authority. Without `answers` it returns the questions and changes nothing. With them it stores the reply, once.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SurveyReply"
            example:
              link: https://candour.example.org/survey/ashmere/mJ3cW1x0mQk7Jm0cG1Z5Yw8b2r4t6u8i0o2p4a6s8d0
      responses:
        "200":
          description: What the link can do now.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SurveyForm"
        "400":
          $ref: "#/components/responses/BadInput"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/referred-before:
    parameters:
    - $ref: "#/components/parameters/partnership"
    post:
      operationId: findReferredBefore
      tags:
      - cases
      summary: Check whether a person may have been referred before
      description: |
        Send the facts of a referral before making it. Searches the cases that the caller can access for a subject with that name and no conflicting date of birth, then for cases that share a family member. The access log of each case found records a search. Maximum body size: 256 kB.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ToRefer"
            example:
              facts:
                subject-name: Zoe O'Brien
      responses:
        "200":
          description: The matching cases. Empty if the facts contain no name.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FoundCases"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listCases
      tags:
      - cases
      summary: List cases, newest first, or read the change feed
      description: |
        Each response has a cursor, `mark`. Send it as `since` to get up to 100 cases with new entries, and the next
        cursor. While `more` is true, request the next batch immediately. No change is missed, but a case can be
        repeated. `since=0` starts from the first change. If a change of role alters which cases the caller can
        access, the feed lists all of them again.
      parameters:
      - name: since
        in: query
        description: The `mark` of an earlier response, or 0. Cannot be combined with the other parameters.
        schema:
          type: string
          pattern: "[0-9]{1,18}(-[0-9a-f]{16})?"
          example: "1042-5f0c1b7e9a3d2468"
      - name: text
        in: query
        description: Only cases whose reference starts with this text.
        schema:
          type: string
          default: ''
      - name: status
        in: query
        description: 'Only cases with this status: open, concluded, passed-on (to another area) or opened-by-mistake.'
        schema:
          type: string
          default: ''
      - name: type
        in: query
        description: The id of a review type. `type`, `stage` and `outcome` must all match one review that the caller reads in full. Outside the business unit and scrutiny, at most the newest 200 matching cases are returned.
        schema:
          type: string
          default: ''
      - name: stage
        in: query
        description: The name of the review's current stage.
        schema:
          type: string
          default: ''
      - name: outcome
        in: query
        description: The id of the option that was decided.
        schema:
          type: string
          default: ''
      - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: A page of cases.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Cases"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: refer
      tags:
      - cases
      summary: Make a referral, creating a case and its first review
      description: 'Maximum body size: 256 kB.'
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Referral"
            example:
              type: child-rapid-review
              agency: council
              facts:
                child: true
                abuse-or-neglect-known-or-suspected: true
                born: "2019-03-04"
              answers:
                summary: A child was seriously injured at home.
              basis: report
              happened: "2026-01-14"
      responses:
        "201":
          description: The new case. `Location` is its URL.
          headers:
            Location:
              schema:
                type: string
                format: uri-reference
              description: The path of the case.
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CaseFile"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/under-way:
    parameters:
    - $ref: "#/components/parameters/partnership"
    post:
      operationId: addReviewUnderWay
      tags:
      - cases
      summary: Add a review already under way, with its real dates
      description: 'Business unit only. Its steps are flagged `outside`, and no email is sent. Maximum body size: 256 kB.'
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ReviewUnderWay"
            example:
              type: rapid-review
              agency: council
              received: "2026-08-26"
              facts:
                person-name: Kieran Maddox
              steps:
              - step: decision
                date: "2026-09-15"
                outcome: local-review
              finishedStages:
              - Agency returns
      responses:
        "201":
          description: The new case.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CaseFile"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/under-way/preview:
    parameters:
    - $ref: "#/components/parameters/partnership"
    post:
      operationId: previewReviewUnderWay
      tags:
      - cases
      summary: Work out the deadlines of a review already under way, without recording it
      description: 'Business unit only. Maximum body size: 256 kB.'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ReviewUnderWay"
            example:
              type: rapid-review
              agency: council
              received: "2026-08-26"
              facts:
                person-name: Kieran Maddox
              steps:
              - step: decision
                date: "2026-09-15"
                outcome: local-review
              finishedStages:
              - Agency returns
      responses:
        "200":
          description: The deadlines, and the steps that follow from the outcomes given.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/UnderWayPreview"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/groups:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listOpenBusiness
      tags:
      - matters
      summary: List the open work of each group
      responses:
        "200":
          description: Every group in the policy's order, but a member's own first.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OpenBusiness"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/groups/{body}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: body
      in: path
      required: true
      description: The id of a body or role in the list of groups.
      schema:
        type: string
    get:
      operationId: getGroupRecords
      tags:
      - matters
      summary: Get all of a group's records
      responses:
        "200":
          description: Its open work, registers, minutes and recurring tasks.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/GroupRecords"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/matters:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listRegisters
      tags:
      - matters
      summary: List the registers that the caller can add to or read
      responses:
        "200":
          description: The registers, with the questions that open a matter in each.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Registers"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/matters/{register}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: register
      in: path
      required: true
      description: The id of a type of matter.
      schema:
        type: string
    get:
      operationId: getRegister
      tags:
      - matters
      summary: List the matters of one type
      description: Open matters come first, then the highest score, then the newest.
      responses:
        "200":
          description: The matters that the caller can open.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Register"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: openMatter
      tags:
      - matters
      summary: Open a matter
      description: |
        Use its reference under `/cases/{reference}` for its steps, returns, files, actions and history. Its only review is `review-1`. Maximum body size: 256 kB.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewMatter"
            example:
              answers:
                title: Too few designated nurses
      responses:
        "201":
          description: The new matter.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Matter"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/matters/{register}/spreadsheet:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: register
      in: path
      required: true
      description: The id of a type of matter.
      schema:
        type: string
    get:
      operationId: getRegisterSheet
      tags:
      - matters
      summary: Export a register as a spreadsheet
      responses:
        "200":
          description: An Excel workbook, as a download.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /public/{partnership}/referral-form:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: getPublicReferralForm
      tags:
      - cases
      summary: Get the referral forms that need no account
      description: |
        Not found while the public form is off.
      security: []
      responses:
        "200":
          description: The forms.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ReferralForms"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: sendPublicReferral
      tags:
      - cases
      summary: Make a referral without an account
      description: |
        The referrer's name, email and telephone are required. The same answers and files sent again get the first receipt. Maximum body size: 2 MB.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PublicReferralEntry"
            example:
              type: rapid-review
              referrer:
                name: Jo Penn
                organisation: Larch House
                email: jo@example.org
                telephone: "01632 960 555"
      responses:
        "200":
          description: The receipt.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PublicReferralReceipt"
        "400":
          $ref: "#/components/responses/BadInput"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/public-referrals:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listPublicReferrals
      tags:
      - cases
      summary: List the referrals sent through the public form
      description: |
        For the business unit and the scrutineer.
      parameters:
      - name: show
        in: query
        description: "`due` and `held` list referrals that are due for disposal or under a legal hold."
        schema:
          type: string
          enum:
          - waiting
          - accepted
          - declined
          - due
          - held
          default: waiting
      - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: One page of referrals.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PublicReferrals"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: changePublicReferrals
      tags:
      - cases
      summary: Turn the public referral form on or off, or decline several referrals
      description: |
        Business unit only. A sandbox cannot turn it on.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PublicReferralsEntry"
            example:
              turn: "on"
      responses:
        "200":
          description: The setting and the waiting referrals.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PublicReferrals"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/public-referrals/{referral}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: referral
      in: path
      required: true
      description: The reference on the referrer's receipt.
      schema:
        type: string
    get:
      operationId: getPublicReferral
      tags:
      - cases
      summary: Get a public referral
      description: |
        Recorded in the access log. The scrutineer gets the answers of a declined referral, and of one that is closed to the whole business unit. It is not found for anyone with a conflict of interest in it, or in a case about the same people. An accepted referral's are in its case.
      responses:
        "200":
          description: The referral.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PublicReferral"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: handlePublicReferral
      tags:
      - cases
      summary: Accept, decline, hold or erase a public referral
      description: |
        Business unit only, but a scrutineer can declare their own conflict. A new case is dated when the referral was received, and gets its conflicts and legal hold. Only a declined referral can be erased, and whoever declined it must wait until its retention period ends. Maximum body size: 128 KB.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PublicReferralAction"
            example:
              do: decline
              reason: The adult lives in another area.
      responses:
        "200":
          description: The referral.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PublicReferral"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/public-referrals/{referral}/files/{file}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: referral
      in: path
      required: true
      description: The reference on the referrer's receipt.
      schema:
        type: string
    - name: file
      in: path
      required: true
      description: The id of the file.
      schema:
        type: string
    get:
      operationId: getFileOfPublicReferral
      tags:
      - cases
      summary: Download a file of a public referral
      description: |
        A file that has not passed the virus scan is not found.
      responses:
        "200":
          description: The file, as a download with its own media type.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/referral-forms:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: getReferralForms
      tags:
      - cases
      summary: Get the referral forms
      description: |
        For each review type in the policy in force today, lists the fields of a referral's `facts` and `answers`:
        their types, whether they are required and what that depends on. The forms can change with each policy
        version.
      responses:
        "200":
          description: A form for each review type.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ReferralForms"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: getCase
      tags:
      - cases
      summary: Get a case with its assessment
      description: |
        Returns the facts, the review criteria with each sub-condition, the steps, each deadline with its calculation,
        the obligations, and the available and refused actions with reasons.
      parameters:
      - name: knownAt
        in: query
        description: Returns the case as known at this time, or at the end of this day, ignoring later entries. Must not be in the future.
        schema:
          $ref: "#/components/schemas/When"
      - $ref: "#/components/parameters/ifNoneMatch"
      responses:
        "200":
          description: The case.
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Candour-Answer-Tag:
              $ref: "#/components/headers/AnswerTag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CaseFile"
        "304":
          $ref: "#/components/responses/TheSame"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/parts:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: getCaseParts
      tags:
      - cases
      summary: Get selected parts of a case
      description: The parts and the ETag are the same as in the full case. Recorded in the case's access log.
      parameters:
      - name: only
        in: query
        required: true
        description: A comma-separated list of parts. `reviews` returns each review without its `tests`, `steps` and `next`. Each of those three also returns the reviews, and the last two also return `itself`.
        style: form
        explode: false
        schema:
          type: array
          minItems: 1
          items:
            $ref: "#/components/schemas/CasePart"
      - name: knownAt
        in: query
        description: As for the full case.
        schema:
          $ref: "#/components/schemas/When"
      - $ref: "#/components/parameters/ifNoneMatch"
      responses:
        "200":
          description: The requested parts.
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Candour-Answer-Tag:
              $ref: "#/components/headers/AnswerTag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CaseParts"
        "304":
          $ref: "#/components/responses/TheSame"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/entries:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    post:
      operationId: recordOnCase
      tags:
      - cases
      summary: Record an entry in a case's journal
      description: |
        `do` selects the operation. `decide`, `endorse`, `escalate-disagreement`, `settle-disagreement`, `correct` and
        `erase` require `If-Match`. Maximum body size: 256 kB.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      - $ref: "#/components/parameters/ifMatch"
      - $ref: "#/components/parameters/prefer"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CaseEntry"
            examples:
              do-step:
                summary: Complete a duty
                value:
                  do: do-step
                  review: r1
                  step: notify-panel
                  basis: report
                  happened: "2026-01-14T09:15:00Z"
              do-duty-of-the-case:
                summary: Complete a case duty
                value:
                  do: do-step
                  step: death-notice
              plan-day:
                summary: Plan the publication date
                value:
                  do: plan-day
                  review: r1
                  step: publication
                  "on": "2026-03-14"
              endorse:
                summary: Endorse a decision
                value:
                  do: endorse
                  review: r1
                  step: scrutineer
                  outcome: agrees
                  answers:
                    comment: Clear reasons.
              correct:
                summary: Correct an earlier fact
                value:
                  do: correct
                  place: 3
                  field: born
                  value: "2019-03-05"
              erase:
                summary: Erase a name permanently
                value:
                  do: erase
                  values:
                  - place: 2
                    field: subject-name
                  reason: Erasure asked for by the family and granted.
                  confirm: cannot be undone
      responses:
        "200":
          $ref: "#/components/responses/CaseNow"
        "204":
          description: 'The entry was recorded, and the request had `Prefer: return=minimal`.'
          headers:
            ETag:
              $ref: "#/components/headers/ETag"
            Preference-Applied:
              description: Always `return=minimal`.
              schema:
                type: string
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "412":
          $ref: "#/components/responses/CaseChanged"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        "428":
          $ref: "#/components/responses/TagNeeded"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/access-requests:
    parameters:
    - $ref: "#/components/parameters/partnership"
    post:
      operationId: askAccess
      tags:
      - cases
      summary: Request access to a case, with a reason
      description: |
        The response does not reveal whether the case exists. If it does and the caller has no access, the request
        goes to the business unit. Maximum body size: 64 kB.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AccessRequest"
            example:
              reference: NS-2026-0001
              reason: We know a sibling of the child.
      responses:
        "202":
          description: The request was accepted.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AccessAsked"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/access:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: getAccess
      tags:
      - cases
      summary: List who can access a case, and why
      description: For users who handle access requests or can declare conflicts of interest for others; 404 for other users.
      responses:
        "200":
          description: The users who have access today, have requested it or have a conflict of interest.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Access"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/access/entries:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    post:
      operationId: recordAccess
      tags:
      - cases
      summary: Change access to a case
      description: |
        `do` selects the operation. A declared conflict of interest immediately removes that person's access, whatever
        their roles, and the case then returns 404 for them. The response contains no case content. Maximum body size:
        64 kB.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AccessEntry"
            examples:
              give-access:
                summary: Grant a request
                value:
                  do: give-access
                  person: p-1
                  until: "2026-03-14"
              declare-conflict:
                summary: Declare a conflict of interest
                value:
                  do: declare-conflict
                  person: p-1
                  reason: A relative.
              declare:
                summary: Make the declarations required to see papers
                value:
                  do: declare
                  person: p-1
                  declarations:
                  - no-conflict
      responses:
        "200":
          description: The entry was recorded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AccessSaid"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/journal:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: getJournal
      tags:
      - cases
      summary: Get a case's journal
      description: Returns every entry with its verdict and hashes, and whether the hash chain matches the stored bytes.
      parameters:
      - $ref: "#/components/parameters/sincePlace"
      responses:
        "200":
          description: The journal.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Journal"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/papers/{paper}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    - name: review
      in: path
      required: true
      description: The review's id, from the case.
      schema:
        type: string
        maxLength: 80
    - name: paper
      in: path
      required: true
      description: The id in the framework.
      schema:
        type: string
        maxLength: 80
    get:
      operationId: getPaper
      tags:
      - cases
      summary: Get a review paper, compiled from recorded answers
      description: |
        Returns the paper's source answers in the order they were given, or its merged chronological entries. The
        paper is compiled on request, and the access is logged. If the caller may not see it, the response contains
        only the reason, in `paper.restricted`.
      responses:
        "200":
          description: The paper.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Paper"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/links:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: listCaseLinks
      tags:
      - cases
      summary: List the cases that are linked to a case
      description: |
        A link is listed only for a client that reads both cases in full, and only until either is erased.
      responses:
        "200":
          description: The links, oldest first.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CaseLinks"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: changeCaseLink
      tags:
      - cases
      summary: Link or unlink a related case
      description: |
        For the business unit. The change is an entry in both cases. A link gives nobody access.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CaseLinkChange"
            example:
              do: link
              reference: KE-2026-0002
              reason: same-family
      responses:
        "200":
          description: The updated links.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CaseLinks"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/challenges:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: listChallenges
      tags:
      - cases
      summary: List the scrutineer's challenges in a case
      description: |
        Includes those raised by sending a report back or responding to a decision. To answer one, send `answer-challenge` to the case with its `place`.
      responses:
        "200":
          description: The challenges that the caller may read, oldest first.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Challenges"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/referrals:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: listCaseReferrals
      tags:
      - cases
      summary: List the referrals of a case
      description: |
        Those that opened a review and those that were added later, with the answers that the caller may see.
      responses:
        "200":
          description: The referrals, in the order they joined the case.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CaseReferrals"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/shared-notes:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: listSharedNotes
      tags:
      - cases
      summary: List the shared notes of a case
      description: |
        Only for those who can read a review of the case in full.
      responses:
        "200":
          description: The notes, newest first.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SharedNotes"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: addSharedNote
      tags:
      - cases
      summary: Add a shared note to a case
      description: |
        The note is a journal entry. To withdraw or erase it, send `correct` or `erase` to the case with its `place`. Maximum body size: 128 kB.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SharedNoteEntry"
            example:
              text: The coroner has opened an inquest.
      responses:
        "200":
          description: The updated notes.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SharedNotes"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/letters/{letter}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    - name: review
      in: path
      required: true
      description: The review's id, from the case.
      schema:
        type: string
        maxLength: 80
    - name: letter
      in: path
      required: true
      description: The recipient.
      schema:
        type: string
        enum:
        - national
        - agency
        - referrer
    get:
      operationId: getLetter
      tags:
      - cases
      summary: Download a letter written from a case, on the letterhead
      description: |
        The letter to the national Panel is available only if the policy notifies the Panel of such reviews. It is a covering letter if the review has a report; otherwise it includes names and verbatim reasons, which no other letter does. Recorded in the access log.
      parameters:
      - name: referral
        in: query
        description: The number of the entry that holds the referrer's referral, if `letter` is `referrer`. The default is the review's own referrer.
        schema:
          type: string
          maxLength: 200
      - name: agency
        in: query
        description: The recipient agency, if `letter` is `agency`.
        schema:
          type: string
          maxLength: 200
      - name: format
        in: query
        description: The file format. The default is `word`.
        schema:
          type: string
          enum:
          - word
          - pdf
      responses:
        "200":
          description: A Word document or PDF, as a download.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/returns/{agency}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    - name: review
      in: path
      required: true
      description: The review's id, from the case.
      schema:
        type: string
        maxLength: 80
    - name: step
      in: path
      required: true
      description: A step that agencies answer.
      schema:
        type: string
        maxLength: 80
    - name: agency
      in: path
      required: true
      description: The id in the framework.
      schema:
        type: string
        maxLength: 80
    get:
      operationId: getReturn
      tags:
      - cases
      summary: Get an agency's return, as a member of that agency
      description: Other users cannot see the return until it is sent. Its answers are then in the journal.
      responses:
        "200":
          description: The current state.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AgencyReturn"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: writeReturn
      tags:
      - cases
      summary: Save, send or withdraw an agency's return
      description: "`do` selects the operation. Maximum body size: 4 MB, because a chronology can have 5,000 entries."
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ReturnEntry"
            examples:
              save:
                summary: Save an answer
                value:
                  do: save-return
                  answers:
                    what-is-known: Seen twice in March.
              nothing:
                summary: Send a nil return
                value:
                  do: send-return
                  answer: nothing-held
      responses:
        "200":
          description: The updated state.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AgencyReturn"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/tasks:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listOwnTasks
      tags:
      - cases
      summary: List the caller's private tasks across all cases
      responses:
        "200":
          description: Incomplete tasks, soonest first.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OwnTasks"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/chronology:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: getChronology
      tags:
      - cases
      summary: Get the agencies' chronologies, merged in date order
      description: Includes the returns that the caller can read, from every review in the case.
      responses:
        "200":
          description: The events, earliest first. Undated events come last.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MergedChronology"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/chronology/word:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: getChronologyDocument
      tags:
      - cases
      summary: Download the merged chronology for Word
      description: Recorded in the access log.
      responses:
        "200":
          description: A Word document, as a download.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/chronology/excel:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: getChronologyWorkbook
      tags:
      - cases
      summary: Download the merged chronology for Excel
      description: Recorded in the access log.
      responses:
        "200":
          description: An Excel workbook, as a download.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/family:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: getFamily
      tags:
      - cases
      summary: Get the family and household of a case's subject
      description: |
        An agency that is asked for a return gets only names, relationships, dates of birth and addresses. To change the family, record an entry: `add-relative`, `change-family-member` or `remove-relative`.
      responses:
        "200":
          description: The people and details that the caller may see.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Family"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/family/genogram:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: getGenogram
      tags:
      - cases
      summary: Download the genogram
      description: Not found if the caller can see no relative.
      responses:
        "200":
          description: An SVG image, as a download.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/notes:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: listOwnNotes
      tags:
      - cases
      summary: List the caller's private notes on a case
      description: |
        Only the caller can read these notes, and they are not part of the audit trail. Erased answers are removed from them. They are deleted when the case is erased, or a week after their author leaves the partnership.
      responses:
        "200":
          description: Incomplete tasks, soonest first, then notes, newest first.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OwnNotes"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: keepOwnNote
      tags:
      - cases
      summary: Save a private note or task on a case
      description: 'Maximum body size: 128 kB.'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/OwnNoteEntry"
            example:
              text: Ring the school.
              by: "2026-01-16"
      responses:
        "200":
          description: The updated notes and tasks.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OwnNotes"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/files:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: listFilesOfCase
      tags:
      - cases
      summary: List the files of a case and its steps, newest first
      responses:
        "200":
          description: The files that the caller may see.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Files"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: attachToCase
      tags:
      - cases
      summary: Upload a file
      description: |
        The request body is the raw file, as sent by
        `curl --data-binary @Report.pdf -H "Content-Type: application/octet-stream"`. The file type is detected from
        the content. The default size limit is 100 MB.
      parameters:
      - name: name
        in: query
        required: true
        description: The file name, with its extension.
        schema:
          type: string
          example: Report.pdf
      - name: review
        in: query
        description: The review of the step that the file belongs to. Omit for a file on the case as a whole.
        schema:
          type: string
      - name: step
        in: query
        description: The step that the file belongs to, or `referral`.
        schema:
          type: string
      - name: agency
        in: query
        description: The agency, for a step that each involved agency answers.
        schema:
          type: string
      - name: document
        in: query
        description: The id of the step's question of kind `document`. The file becomes that document's next version. At a step that sends the review's report, `outside_report` declares that it is the report, approved outside Candour.
        schema:
          type: string
      - name: replaces
        in: query
        description: The `place` of the file that this new version replaces.
        schema:
          type: integer
          format: int64
          minimum: 1
      - $ref: "#/components/parameters/idempotencyKey"
      - $ref: "#/components/parameters/matchReason"
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
      responses:
        "201":
          description: The attached file. `Location` is its download URL.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AttachedFile"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/files/{file}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    - name: file
      in: path
      required: true
      description: The id of the file.
      schema:
        type: string
    get:
      operationId: getFileOfCase
      tags:
      - cases
      summary: Download a file
      description: Recorded in the access log. A file that is still being scanned for viruses is not found.
      responses:
        "200":
          description: The file, as a download with its own media type.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/returns:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: listReturns
      tags:
      - cases
      summary: List the status of each agency's return
      description: An agency that reads no review in full gets only its own.
      responses:
        "200":
          description: The returns.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CaseReturns"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/returns/{agency}/upload/form:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    - name: review
      in: path
      required: true
      description: The review's id in the case.
      schema:
        type: string
    - name: step
      in: path
      required: true
      description: The id of a step that agencies answer.
      schema:
        type: string
    - name: agency
      in: path
      required: true
      description: The id of the agency that is asked.
      schema:
        type: string
    get:
      operationId: getReturnWordForm
      tags:
      - cases
      summary: Download the blank Word form of a request
      description: For the agency and the business unit. It has the case's reference and no names.
      responses:
        "200":
          description: The file, as a download.
          content:
            application/vnd.openxmlformats-officedocument.wordprocessingml.document:
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/returns/{agency}/upload:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    - name: review
      in: path
      required: true
      description: The review's id in the case.
      schema:
        type: string
    - name: step
      in: path
      required: true
      description: The id of a step that agencies answer.
      schema:
        type: string
    - name: agency
      in: path
      required: true
      description: The id of the agency that is asked.
      schema:
        type: string
    post:
      operationId: uploadReturn
      tags:
      - cases
      summary: Upload a return and read its answers
      description: |
        The request body is the raw file. It is held for one day, and nothing joins the case until `saveUploadedReturn`.
        A Word form for another case is refused. The default size limit is 100 MB.
      parameters:
      - name: name
        in: query
        required: true
        description: The file name, with its extension.
        schema:
          type: string
          example: Return.docx
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
      responses:
        "200":
          description: What was read, for checking.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ReturnUpload"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/returns/{agency}/upload/save:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    - name: review
      in: path
      required: true
      description: The review's id in the case.
      schema:
        type: string
    - name: step
      in: path
      required: true
      description: The id of a step that agencies answer.
      schema:
        type: string
    - name: agency
      in: path
      required: true
      description: The id of the agency that is asked.
      schema:
        type: string
    post:
      operationId: saveUploadedReturn
      tags:
      - cases
      summary: Save an uploaded file as an agency's return
      description: |
        Attaches the file and sends the return. Questions may be left unanswered. If the policy needs a manager's approval,
        an agency's own upload replaces its draft instead. Maximum body size: 4 MB.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/UploadedReturn"
            example:
              upload: q3Zk8w
              sender: Priya Nair
              received: "2026-01-20"
      responses:
        "200":
          description: The return as it is now.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ChangedReturn"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/returns/{agency}/changes:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    - name: review
      in: path
      required: true
      description: The review's id in the case.
      schema:
        type: string
    - name: step
      in: path
      required: true
      description: The id of a step that agencies answer.
      schema:
        type: string
    - name: agency
      in: path
      required: true
      description: The id of the agency that is asked.
      schema:
        type: string
    post:
      operationId: changeReturn
      tags:
      - cases
      summary: Change or close the request to one agency, or restrict its return
      description: |
        The agency can `ask-for-more-time`, `propose-colleague` and `restrict`. The business unit can `restrict` and do
        the rest. Maximum body size: 128 kB.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ReturnChange"
            examples:
              close:
                summary: Stop waiting for a return
                value:
                  do: close
                  reason: The surgery has closed and its records are with the integrated care board.
      responses:
        "200":
          description: The return as it is now.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ChangedReturn"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/requests:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    - name: review
      in: path
      required: true
      description: The review's id in the case.
      schema:
        type: string
    - name: step
      in: path
      required: true
      description: The id of a step that agencies answer.
      schema:
        type: string
    post:
      operationId: requestReturns
      tags:
      - cases
      summary: Request or chase agency returns, and learn who was emailed
      description: |
        Business unit only. `request-returns` adds any new organisations and contacts, asks the agencies and completes
        the step that `requests` these returns, all in one transaction. `chase-returns` is refused if the service sends
        email but can reach none of the agencies. Maximum body size: 256 kB.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ReturnRequest"
            examples:
              request-returns:
                summary: Ask an agency and a new school
                value:
                  do: request-returns
                  agencies:
                  - icb
                  organisations:
                  - agency: education
                    name: Millbrook Primary School
                    contact:
                      name: Hannah Voss
                      address: hannah.voss@example.org
              chase-returns:
                summary: Chase one agency
                value:
                  do: chase-returns
                  agencies:
                  - icb
      responses:
        "200":
          description: Who was emailed, for each agency that was newly asked or was chased.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RequestReceipt"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/returns/{agency}/chronology/import:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    - name: review
      in: path
      required: true
      description: The review's id, from the case.
      schema:
        type: string
        maxLength: 80
    - name: step
      in: path
      required: true
      description: A step that agencies answer.
      schema:
        type: string
        maxLength: 80
    - name: agency
      in: path
      required: true
      description: The id in the framework.
      schema:
        type: string
        maxLength: 80
    post:
      operationId: importChronology
      tags:
      - cases
      summary: Preview or import a chronology from a spreadsheet or Word table
      description: For the agency's own staff. The options are `replace` and `month-first`. Without `save`, nothing changes. Repeating a request adds nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ImportRequest"
      responses:
        "200":
          description: What was imported, or would be.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/HistoryImport"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/agency-mails:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: listAgencyMails
      tags:
      - cases
      summary: Get when each agency was last emailed about its requests in a case
      description: Business unit only. A manual reminder is recorded as the journal entry `agencies-asked`.
      responses:
        "200":
          description: One item for each step and agency for which an email was sent.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AgencyMails"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/declaration:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: getDeclaration
      tags:
      - cases
      summary: Get the names against which to declare interests
      description: |
        Available before the caller has made their declarations. The list is empty for a caller who is not a full
        reader of the case. Recorded in the access log.
      responses:
        "200":
          description: The names of the subject and their family.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeclarationNames"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/notices:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: listNotices
      tags:
      - cases
      summary: List the notices that the caller must send now, with their email recipients
      description: |
        Send a notice with `send-notice`. The step is recorded as done once all the emails have been sent. If
        `withoutAddress` or `byHand` lists other recipients, notify them yourself, then record the step with
        `do-step`.
      responses:
        "200":
          description: The notices, in framework order.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Notices"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/readings:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: listReadings
      tags:
      - cases
      summary: Get a case's access log, newest first to the minute
      description: |
        Business unit and scrutineers only. Repeated access to the same item by the same user within a minute is one
        row. Case lists are not logged.
      parameters:
      - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: A page of granted and denied accesses.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Readings"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/readings:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listReadingsOfPartnership
      tags:
      - people
      summary: Get the access log for partnership data outside cases
      description: |
        Covers statistics, audit samples, the people journal and users denied access because they have no role in the
        partnership, newest first. Business unit and scrutineers only.
      parameters:
      - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: A page of granted and denied accesses.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Readings"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/business/{businessItem}/papers:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/body"
    - $ref: "#/components/parameters/meeting"
    - name: businessItem
      in: path
      required: true
      description: The id of an item of business.
      schema:
        type: string
    get:
      operationId: listPapersOfItem
      tags:
      - meetings
      summary: List an item's papers, newest first
      responses:
        "200":
          description: The files that the caller may see.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Files"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: attachToItem
      tags:
      - meetings
      summary: Upload a file
      description: |
        The request body is the raw file, as sent by
        `curl --data-binary @Report.pdf -H "Content-Type: application/octet-stream"`. The file type is detected from
        the content. The default size limit is 100 MB.
      parameters:
      - name: name
        in: query
        required: true
        description: The file name, with its extension.
        schema:
          type: string
          example: Report.pdf
      - name: replaces
        in: query
        description: The `place` of the file that this new version replaces.
        schema:
          type: integer
          format: int64
          minimum: 1
      - $ref: "#/components/parameters/idempotencyKey"
      - $ref: "#/components/parameters/matchReason"
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
      responses:
        "201":
          description: The attached file. `Location` is its download URL.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AttachedFile"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/business/{businessItem}/papers/{file}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/body"
    - $ref: "#/components/parameters/meeting"
    - name: businessItem
      in: path
      required: true
      description: The id of an item of business.
      schema:
        type: string
    - name: file
      in: path
      required: true
      description: The id of the file.
      schema:
        type: string
    get:
      operationId: getPaperOfItem
      tags:
      - meetings
      summary: Download a file
      description: Recorded in the access log. A file that is still being scanned for viruses is not found.
      responses:
        "200":
          description: The file, as a download with its own media type.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/files:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/body"
    - $ref: "#/components/parameters/meeting"
    get:
      operationId: listFilesOfMeeting
      tags:
      - meetings
      summary: List a meeting's files, newest first
      responses:
        "200":
          description: The files that the caller may see.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Files"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: attachToMeeting
      tags:
      - meetings
      summary: Upload a file
      description: |
        The request body is the raw file, as sent by
        `curl --data-binary @Report.pdf -H "Content-Type: application/octet-stream"`. The file type is detected from
        the content. The default size limit is 100 MB.
      parameters:
      - name: name
        in: query
        required: true
        description: The file name, with its extension.
        schema:
          type: string
          example: Report.pdf
      - name: replaces
        in: query
        description: The `place` of the file that this new version replaces.
        schema:
          type: integer
          format: int64
          minimum: 1
      - $ref: "#/components/parameters/idempotencyKey"
      - $ref: "#/components/parameters/matchReason"
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
      responses:
        "201":
          description: The attached file. `Location` is its download URL.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AttachedFile"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/files/{file}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/body"
    - $ref: "#/components/parameters/meeting"
    - name: file
      in: path
      required: true
      description: The id of the file.
      schema:
        type: string
    get:
      operationId: getFileOfMeeting
      tags:
      - meetings
      summary: Download a file
      description: Recorded in the access log. A file that is still being scanned for viruses is not found.
      responses:
        "200":
          description: The file, as a download with its own media type.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/packs:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    - name: review
      in: path
      required: true
      description: The review's id, from the case.
      schema:
        type: string
        maxLength: 80
    get:
      operationId: listPacksOfReview
      tags:
      - cases
      summary: List a review's packs
      responses:
        "200":
          description: The first pack and its supplements.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Packs"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: makePackOfReview
      tags:
      - cases
      summary: Create or rebuild the pack, or add late papers to one that has been sent
      description: |
        Business unit only. The pack is generated in the background within seconds: poll it until `pages` is not 0.
        A pack that has not been sent is rebuilt under the same number. Refused if nothing has changed.
      responses:
        "201":
          description: All packs. `Location` is the URL of the new one.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Packs"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "422":
          $ref: "#/components/responses/Refused"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/packs/{number}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    - name: review
      in: path
      required: true
      description: The review's id, from the case.
      schema:
        type: string
        maxLength: 80
    - name: number
      in: path
      required: true
      description: "1 for the first pack; higher numbers are supplements."
      schema:
        type: integer
        format: int32
        minimum: 1
    get:
      operationId: getPackOfReview
      tags:
      - cases
      summary: Get the parts of a pack that the caller may read
      description: Recorded in the access log of each case in the pack.
      responses:
        "200":
          description: The pack's content, with the page numbers of its PDF.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Pack"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/packs/{number}/notes:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    - name: review
      in: path
      required: true
      description: The review's id, from the case.
      schema:
        type: string
        maxLength: 80
    - name: number
      in: path
      required: true
      description: "1 for the first pack; higher numbers are supplements."
      schema:
        type: integer
        format: int32
        minimum: 1
    post:
      operationId: keepNoteOnPackOfReview
      tags:
      - cases
      summary: Save a private note on a part of a pack
      description: |
        Only the caller can read the note. Refused if the part is hidden from the caller or belongs to no case. Logged as an access to the pack. Maximum body size: 128 kB.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PackNote"
            example:
              part: 2
              text: Ask about the second visit.
      responses:
        "200":
          description: The pack, with the note.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Pack"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/packs/{number}/pdf:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    - name: review
      in: path
      required: true
      description: The review's id, from the case.
      schema:
        type: string
        maxLength: 80
    - name: number
      in: path
      required: true
      description: "1 for the first pack; higher numbers are supplements."
      schema:
        type: integer
        format: int32
        minimum: 1
    get:
      operationId: getPdfOfReview
      tags:
      - cases
      summary: Download the caller's PDF of a pack
      description: 'Contains the parts that the caller may read. Not found until it has been generated: request it with a `POST` to the same URL. Recorded in the access log.'
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: makePdfOfReview
      tags:
      - cases
      summary: Request a PDF of the parts of a pack that the caller may read
      description: The PDF is generated in the background within seconds. The pack's `pdf.state` shows the progress.
      responses:
        "200":
          description: The current pack.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Pack"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/meetings:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listMeetings
      tags:
      - meetings
      summary: List the meetings of all bodies
      responses:
        "200":
          description: The meetings.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Meetings"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/bodies/{body}/meetings:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/body"
    post:
      operationId: callMeeting
      tags:
      - meetings
      summary: Schedule a meeting of a body
      description: 'Maximum body size: 16 kB.'
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/MeetingCall"
            example:
              startsAt: "2026-02-02T10:00:00Z"
              mode: in-room
      responses:
        "201":
          description: The meeting. `Location` is its URL.
          headers:
            Location:
              schema:
                type: string
                format: uri-reference
              description: The path of the meeting.
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Meeting"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/bodies:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listBodies
      tags:
      - meetings
      summary: List the bodies in the framework in force
      responses:
        "200":
          description: The bodies.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Bodies"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/bodies/{body}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/body"
    get:
      operationId: getBody
      tags:
      - meetings
      summary: Get a body with its meeting programme, duties and agenda
      responses:
        "200":
          $ref: "#/components/responses/BodyNow"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/bodies/{body}/attendance:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/body"
    get:
      operationId: getAttendance
      tags:
      - meetings
      summary: Get members' attendance over the last twelve months
      description: For users who administer the body's meetings, and scrutineers. Other users get no names. Cancelled meetings do not count as absences.
      responses:
        "200":
          description: A row for each member.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Attendance"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/duties:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listDuties
      tags:
      - meetings
      summary: List the standing duties (those outside any review) with their status
      responses:
        "200":
          description: The duties, grouped by body.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Duties"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/duties/{duty}/entries:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/duty"
    post:
      operationId: recordOnDuty
      tags:
      - meetings
      summary: Complete a standing duty, withdraw that entry, or erase its note
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DutyEntry"
            examples:
              do-duty:
                summary: Record the duty as done
                value:
                  do: do-duty
                  note: Twelve decisions were looked at.
              take-back-duty:
                summary: Withdraw an entry recorded by mistake
                value:
                  do: take-back-duty
                  place: 4
              erase:
                summary: Erase the completion note permanently
                value:
                  do: erase
                  values:
                  - place: 4
                    field: note
                  reason: It named a child.
                  confirm: cannot be undone
      responses:
        "200":
          $ref: "#/components/responses/BodyNow"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/body"
    - $ref: "#/components/parameters/meeting"
    get:
      operationId: getMeeting
      tags:
      - meetings
      summary: Get a meeting with its agenda items, attendance and quorum
      responses:
        "200":
          $ref: "#/components/responses/MeetingNow"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/items/{item}/suggested-answers:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/body"
    - $ref: "#/components/parameters/meeting"
    - name: item
      in: path
      required: true
      description: The id of a case's item on the agenda.
      schema:
        type: string
    get:
      operationId: getSuggestedAnswers
      tags:
      - meetings
      summary: Get the answers that the record already holds for a decision
      description: Such as who decided and which agencies contributed. Check them, then send them with `decide-item`.
      responses:
        "200":
          description: The suggested answers, by question id.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SuggestedAnswers"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/entries:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/body"
    - $ref: "#/components/parameters/meeting"
    post:
      operationId: recordOnMeeting
      tags:
      - meetings
      summary: Record an entry in a body's journal
      description: |
        `do` selects the operation: agenda items, arrivals, departures, taking the chair, interests, a decision with
        its votes and dissent, a disagreement, or an erasure in the body's journal. `decide-item`, `disagree-on-item`,
        `correct-attendance` and `erase` require `If-Match`. Maximum body size: 256 kB.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      - $ref: "#/components/parameters/ifMatch"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/MeetingEntry"
            examples:
              arrive:
                summary: Record an arrival
                value:
                  do: arrive
                  person: p-ann
                  as: member
                  mode: remote
                  seat: police
              take-chair:
                summary: An attendee takes the chair
                value:
                  do: take-chair
                  person: p-ann
              decide-item:
                summary: The body decides an item, with votes
                value:
                  do: decide-item
                  item: i1
                  option: no-review
                  answers:
                    rationale: The learning is already known.
                  votes:
                  - person: p-ann
                    seat: police
                    ballot: aye
                  - person: p-ben
                    seat: icb
                    ballot: "no"
      responses:
        "200":
          $ref: "#/components/responses/MeetingNow"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "412":
          $ref: "#/components/responses/MeetingChanged"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        "428":
          $ref: "#/components/responses/TagNeeded"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/bodies/{body}/business:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/body"
    get:
      operationId: listUpcomingBusiness
      tags:
      - meetings
      summary: List the items that a body has yet to take
      description: Members, the business unit and the scrutineer see them all. Other users see those that they raised.
      responses:
        "200":
          description: The items.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/UpcomingBusiness"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: raiseItem
      tags:
      - meetings
      summary: Raise an item for a body's next meeting
      description: For the members of any body, the business unit and the scrutineer. The meeting need not be booked yet.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewBusinessItem"
      responses:
        "200":
          description: The items, including the new one.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/UpcomingBusiness"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/business:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/body"
    - $ref: "#/components/parameters/meeting"
    get:
      operationId: getMeetingBusiness
      tags:
      - meetings
      summary: Get a meeting's ordinary business
      description: For the body's members, the business unit and the scrutineer.
      responses:
        "200":
          description: The items, motions and questions from the public.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MeetingBusiness"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/business/entries:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/body"
    - $ref: "#/components/parameters/meeting"
    post:
      operationId: recordMeetingBusiness
      tags:
      - meetings
      summary: Record ordinary business
      description: |
        `do` selects the operation. `put-motion`, `submit-meeting` and `publish-meeting` require `If-Match`. Maximum body size: 256 kB.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      - $ref: "#/components/parameters/ifMatch"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/BusinessEntry"
            examples:
              add-item:
                summary: Add a financial item
                value:
                  do: add-item
                  title: Grant for night wardens
                  business: financial
                  inPublic: true
      responses:
        "200":
          description: The meeting's business now.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MeetingBusiness"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "412":
          $ref: "#/components/responses/BusinessChanged"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        "428":
          $ref: "#/components/responses/TagNeeded"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/minutes:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listMinutes
      tags:
      - meetings
      summary: List the minutes that await the caller
      responses:
        "200":
          description: Minutes to confirm, and minutes returned for changes.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WaitingMinutes"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/minutes:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/body"
    - $ref: "#/components/parameters/meeting"
    get:
      operationId: getMinutes
      tags:
      - meetings
      summary: Get the latest minutes of a meeting that the caller may read
      description: |
        The business unit gets the draft, which is generated from the journal. The meeting's chair gets the version
        sent to them. Members of the body and scrutineers get the confirmed minutes. Items for cases that the caller
        cannot access are omitted.
      responses:
        "200":
          $ref: "#/components/responses/MinutesNow"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/minutes/entries:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/body"
    - $ref: "#/components/parameters/meeting"
    post:
      operationId: recordOnMinutes
      tags:
      - meetings
      summary: Edit, send, confirm or return minutes
      description: |
        `do` selects the operation. Text generated from the journal cannot be edited here: correct the journal, or add
        text alongside it. Maximum body size: 128 kB. To erase confirmed text, send `erase` to the meeting with
        `place`, and the part's id as `field`.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/MinutesEntry"
            examples:
              write:
                summary: Add text to a part of the minutes
                value:
                  do: write-minutes
                  part: other-business
                  text: The chair thanked everybody.
                  seen: e3b0c44298fc1c14
              confirm:
                summary: Confirm the minutes
                value:
                  do: confirm-minutes
                  place: 41
      responses:
        "200":
          $ref: "#/components/responses/MinutesNow"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/minutes/versions/{version}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/body"
    - $ref: "#/components/parameters/meeting"
    - $ref: "#/components/parameters/minutesVersion"
    get:
      operationId: getMinutesVersion
      tags:
      - meetings
      summary: Get a version of a meeting's minutes
      responses:
        "200":
          $ref: "#/components/responses/MinutesNow"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/minutes/versions/{version}/pdf:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/body"
    - $ref: "#/components/parameters/meeting"
    - $ref: "#/components/parameters/minutesVersion"
    get:
      operationId: getMinutesPdf
      tags:
      - meetings
      summary: Download a version of the minutes as a tagged PDF
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/minutes/versions/{version}/word:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/body"
    - $ref: "#/components/parameters/meeting"
    - $ref: "#/components/parameters/minutesVersion"
    get:
      operationId: getMinutesWord
      tags:
      - meetings
      summary: Download a version of the minutes as a Word document
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/packs:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/body"
    - $ref: "#/components/parameters/meeting"
    get:
      operationId: listPacksOfMeeting
      tags:
      - meetings
      summary: List a meeting's packs
      responses:
        "200":
          description: The first pack and its supplements.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Packs"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: makePackOfMeeting
      tags:
      - meetings
      summary: Create or rebuild the pack, or add late papers to one that has been sent
      description: |
        Business unit only. The pack is generated in the background within seconds: poll it until `pages` is not 0.
        A pack that has not been sent is rebuilt under the same number. Refused if nothing has changed.
      responses:
        "201":
          description: All packs. `Location` is the URL of the new one.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Packs"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "422":
          $ref: "#/components/responses/Refused"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/packs/{number}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/body"
    - $ref: "#/components/parameters/meeting"
    - name: number
      in: path
      required: true
      description: "1 for the first pack; higher numbers are supplements."
      schema:
        type: integer
        format: int32
        minimum: 1
    get:
      operationId: getPackOfMeeting
      tags:
      - meetings
      summary: Get the parts of a pack that the caller may read
      description: Recorded in the access log of each case in the pack.
      responses:
        "200":
          description: The pack's content, with the page numbers of its PDF.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Pack"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/packs/dispatch:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/body"
    - $ref: "#/components/parameters/meeting"
    get:
      operationId: getPackDispatch
      tags:
      - meetings
      summary: See what sending a meeting's pack would do
      description: For the business unit. Lists the recipients, and the tasks that sending completes.
      responses:
        "200":
          description: The recipients and tasks.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PackDispatch"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: sendPack
      tags:
      - meetings
      summary: Send a meeting's pack to its members
      description: |
        For the business unit. Brings the pack up to date, emails each recipient a link, once for each pack, and completes the steps marked `done by sending papers`. A question that the pack itself answers can be left out. Refused if there are no papers, and for a cancelled meeting.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SendPack"
            example: {}
      responses:
        "200":
          description: The state after sending.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PackDispatch"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/packs/{number}/notes:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/body"
    - $ref: "#/components/parameters/meeting"
    - name: number
      in: path
      required: true
      description: "1 for the first pack; higher numbers are supplements."
      schema:
        type: integer
        format: int32
        minimum: 1
    post:
      operationId: keepNoteOnPackOfMeeting
      tags:
      - meetings
      summary: Save a private note on a part of a pack
      description: |
        Only the caller can read the note. Refused if the part is hidden from the caller or belongs to no case. Logged as an access to the pack. Maximum body size: 128 kB.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PackNote"
            example:
              part: 2
              text: Ask about the second visit.
      responses:
        "200":
          description: The pack, with the note.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Pack"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/packs/{number}/pdf:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/body"
    - $ref: "#/components/parameters/meeting"
    - name: number
      in: path
      required: true
      description: "1 for the first pack; higher numbers are supplements."
      schema:
        type: integer
        format: int32
        minimum: 1
    get:
      operationId: getPdfOfMeeting
      tags:
      - meetings
      summary: Download the caller's PDF of a pack
      description: 'Contains the parts that the caller may read. Not found until it has been generated: request it with a `POST` to the same URL. Recorded in the access log.'
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: makePdfOfMeeting
      tags:
      - meetings
      summary: Request a PDF of the parts of a pack that the caller may read
      description: The PDF is generated in the background within seconds. The pack's `pdf.state` shows the progress.
      responses:
        "200":
          description: The current pack.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Pack"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/callbacks:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listCallbacks
      tags:
      - callbacks
      summary: List webhooks and failed deliveries
      description: Business unit only; 404 for others.
      responses:
        "200":
          description: The webhooks and failed deliveries.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Callbacks"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: tellProgram
      tags:
      - callbacks
      summary: Register a webhook
      description: |
        Business unit only. For changes to cases that the caller can access, the URL receives a POST with the schema
        `ToldChange`, signed according to the Standard Webhooks specification. The secret is returned only once, and
        not when the idempotency key is replayed. A URL in the service's private network is refused unless the
        operator has allowed its host.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ProgramToTell"
            example:
              address: https://cases.example.org/told
              kinds:
              - case-referred
              - decision-made
      responses:
        "201":
          description: All webhooks, with the secret of the new one.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Callbacks"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/callbacks/{callback}/secret:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/callback"
    post:
      operationId: renewCallbackSecret
      tags:
      - callbacks
      summary: Rotate a webhook's secret
      description: Business unit only. For one more day, messages are also signed with the previous secret.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      responses:
        "200":
          description: All webhooks, with the new secret.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Callbacks"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/callbacks/{callback}/end:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/callback"
    post:
      operationId: endCallback
      tags:
      - callbacks
      summary: Delete a webhook
      description: Business unit only. Its queued messages are not sent.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      responses:
        "200":
          description: All webhooks.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Callbacks"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/callbacks/again:
    parameters:
    - $ref: "#/components/parameters/partnership"
    post:
      operationId: tellAgain
      tags:
      - callbacks
      summary: Retry a failed webhook delivery
      description: Business unit only.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ChangeToTell"
            example:
              change: "01kc0t9x4c0000000000000000"
      responses:
        "200":
          description: All webhooks.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Callbacks"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/mail:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: showMail
      tags:
      - people
      summary: Get the caller's email settings and any undelivered emails
      description: Undelivered emails and people with no email address are listed only for the business unit.
      responses:
        "200":
          description: The email settings and status.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Mail"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/mail/choice:
    parameters:
    - $ref: "#/components/parameters/partnership"
    post:
      operationId: chooseMail
      tags:
      - people
      summary: Choose a daily digest or individual emails
      description: Applies to the caller. Meeting invitations and notices are always sent immediately.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/MailChoice"
            example:
              daily: true
      responses:
        "200":
          description: The updated email settings and status.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Mail"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/mail/again:
    parameters:
    - $ref: "#/components/parameters/partnership"
    post:
      operationId: sendAgain
      tags:
      - people
      summary: Retry an undelivered email
      description: Business unit only.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/MailAgain"
            example:
              mail: "01kc0t9x4c0000000000000000"
      responses:
        "200":
          description: The updated email settings and status.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Mail"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships:
    get:
      operationId: listPartnerships
      tags:
      - partnerships
      summary: List the partnerships in which the caller has a role
      responses:
        "200":
          description: The partnerships, sorted by name.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Partnerships"
              example:
                partnerships:
                - partnership: northshire
                  name: Northshire Safeguarding Partnership
        "401":
          $ref: "#/components/responses/NotSignedIn"
        default:
          $ref: "#/components/responses/AnyProblem"
  /join:
    post:
      operationId: comeIn
      tags:
      - people
      summary: Accept an invitation to a partnership
      description: |
        Links the caller's account to the invited person and grants that person's roles. The link works once;
        repeating the request as the same caller changes nothing. A link from `change-account` moves an existing person
        to the caller's account instead.

        If the invitation names an email address, the token must have the same `email` (case-insensitive) with
        `email_verified` true. Otherwise the caller has no access until the business unit confirms the account
        (`confirm-account`). The response is then 202, or 422 with that reason if `Candour-Description` is missing or
        earlier than 2026-12-26. Repeat the request to learn the decision: 200 once confirmed, 422 once declined.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/LinkReceived"
            examples:
              link:
                summary: The link from the email
                value:
                  link: https://candour.example.org/join/ashmere/mJ3cW1x0mQk7Jm0cG1Z5Yw8b2r4t6u8i0o2p4a6s8d0
      responses:
        "200":
          description: The invitation was accepted.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/JoinedPartnership"
        "202":
          description: The business unit has been asked to confirm the account. The caller has no access yet.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/JoinedPartnership"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /operator/partnerships:
    get:
      operationId: listOpenedPartnerships
      tags:
      - operator
      summary: List all partnerships by name, without their data
      responses:
        "200":
          description: The partnerships, sorted by name.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OpenedPartnerships"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: openPartnership
      tags:
      - operator
      summary: Create a partnership
      description: |
        The partnership is available immediately, with its first policy version created from a template. The response
        contains a single-use invitation link for its first administrator, which is returned only once.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PartnershipToOpen"
            examples:
              children:
                summary: Start from the national core template for children
                value:
                  name: Ashmere Safeguarding Partnership
                  region: england-and-wales
                  template: children
                  person: Jo Hartley
                  agency: council
                  post: business-manager
      responses:
        "201":
          description: The invitation link for the first administrator.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FirstLink"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /operator/partnerships/{opened}/link:
    parameters:
    - $ref: "#/components/parameters/opened"
    post:
      operationId: makeFirstLink
      tags:
      - operator
      summary: Create a new invitation link for the first administrator
      description: Invalidates the previous link. Not available once an invitation has been accepted.
      responses:
        "201":
          description: The new link.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FirstLink"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /operator/partnerships/{opened}/closing:
    parameters:
    - $ref: "#/components/parameters/opened"
    post:
      operationId: closePartnership
      tags:
      - operator
      summary: Close or reopen a partnership
      description: A closed partnership is read-only. Repeating the request changes nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PartnershipClosing"
            examples:
              close:
                summary: Close the partnership
                value:
                  closed: true
      responses:
        "200":
          description: The updated partnership.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PartnershipClosing"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: getDesk
      tags:
      - partnerships
      summary: Get the caller's roles in a partnership
      responses:
        "200":
          description: The caller's roles as text, and the framework in force today.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Desk"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/sandbox:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: getSandbox
      tags:
      - policy
      summary: Get the partnership's sandbox
      description: |
        Returns 404 if no sandbox is open. Use the sandbox id like any partnership id. In the sandbox, the caller acts
        only as the person they have selected.
      responses:
        "200":
          description: The sandbox's clock, policy and people.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Sandbox"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: openSandbox
      tags:
      - policy
      summary: Create a sandbox
      description: |
        Business unit only; 404 for others. The sandbox uses the latest revision of the given draft, which must be
        valid, or otherwise the policy in force. The caller acts as the first member of its business unit.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SandboxToOpen"
            examples:
              inForce:
                summary: Use the policy in force
                value: {}
              draft:
                summary: Use a draft
                value:
                  draft: "01kd6w3y8rq3n9v4t5b6c7d8e9"
      responses:
        "201":
          description: The sandbox was created.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Sandbox"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/sandbox/clock:
    parameters:
    - $ref: "#/components/parameters/partnership"
    post:
      operationId: forwardSandbox
      tags:
      - policy
      summary: Advance the sandbox clock
      description: The clock never goes back. The next deadline means that of the person the caller is acting as.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SandboxClock"
            example:
              forward: next-due
      responses:
        "200":
          description: The updated sandbox.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Sandbox"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/sandbox/part:
    parameters:
    - $ref: "#/components/parameters/partnership"
    post:
      operationId: playInSandbox
      tags:
      - policy
      summary: Act as a different person in the sandbox
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SandboxPart"
            example:
              plays: business-manager
      responses:
        "200":
          description: The sandbox, with the caller now acting as that person.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Sandbox"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/sandbox/closing:
    parameters:
    - $ref: "#/components/parameters/partnership"
    post:
      operationId: closeSandbox
      tags:
      - policy
      summary: Close the sandbox
      description: Business unit only. The sandbox can no longer be accessed. Returns 404 if none is open.
      responses:
        "200":
          description: The sandbox was closed.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PartnershipClosing"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/organisations:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listOrganisations
      tags:
      - people
      summary: List the named organisations and their contacts
      description: Business unit and scrutineers only. An organisation's `id` is accepted wherever an agency id is.
      responses:
        "200":
          description: The organisations in order of name, including archived ones.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Organisations"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/organisations/entries:
    parameters:
    - $ref: "#/components/parameters/partnership"
    post:
      operationId: recordOrganisation
      tags:
      - people
      summary: Add or change an organisation, or add a contact to one
      description: Business unit only. To remove a contact, use `end-appointment` or `withdraw-invitation`.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/OrganisationEntry"
            examples:
              add-organisation:
                summary: Add a school with a team mailbox
                value:
                  do: add-organisation
                  agency: education
                  name: Millbrook Primary School
                  mailbox: safeguarding@example.org
      responses:
        "200":
          description: The organisation as it now is.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Organisation"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/organisations/import:
    parameters:
    - $ref: "#/components/parameters/partnership"
    post:
      operationId: importOrganisations
      tags:
      - people
      summary: Preview or import organisations from a spreadsheet or Word table
      description: Business unit only. The option `invite-contacts` adds the contacts too. Without `save`, nothing changes. Repeating a request adds nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ImportRequest"
      responses:
        "200":
          description: What was imported, or would be.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/HistoryImport"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/people/import:
    parameters:
    - $ref: "#/components/parameters/partnership"
    post:
      operationId: importPeople
      tags:
      - people
      summary: Preview or import people from a spreadsheet or Word table
      description: For those who may invite people. Each new person is invited once, and a known person gets the roles that they lack. Without a mail server, `links` has the invitation links. Without `save`, nothing changes. Repeating a request adds nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ImportRequest"
      responses:
        "200":
          description: What was imported, or would be.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/HistoryImport"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/people:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listPeople
      tags:
      - people
      summary: List people with their past, current and future appointments, and the vacant seats
      description: |
        `state` and the vacancies are as of one date. Permissions come from these appointments and are evaluated on
        each request.
      parameters:
      - name: day
        in: query
        description: The date to report on. Defaults to today.
        schema:
          type: string
          format: date
          example: "2026-01-14"
      responses:
        "200":
          $ref: "#/components/responses/PeopleNow"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/people/entries:
    parameters:
    - $ref: "#/components/parameters/partnership"
    post:
      operationId: recordOnPeople
      tags:
      - people
      summary: Record an entry in the partnership journal
      description: |
        `do` selects the operation: a person's name, an invitation, contact details, an appointment, its end, the
        withdrawal of a wrong entry, or an erasure. An appointment that a rule excludes is refused with that rule,
        even as a report. Users cannot appoint themselves. `withdraw-appointment` and `erase` require `If-Match`.
        Maximum body size: 64 kB.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      - $ref: "#/components/parameters/ifMatch"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PeopleEntry"
            examples:
              name-person:
                summary: Add a person
                value:
                  do: name-person
                  person: "8f14e45f"
                  name: Ann Carter
              invite-person:
                summary: Invite a person to a post
                value:
                  do: invite-person
                  address: ann.carter@example.org
                  name: Ann Carter
                  agency: icb
                  kind: post
                  post: designated-nurse
                  from: "2026-04-01"
              appoint:
                summary: Appoint a person to a seat for two years
                value:
                  do: appoint
                  person: "8f14e45f"
                  agency: icb
                  kind: seat
                  body: review-panel
                  seat: health
                  from: "2026-04-01"
                  until: "2028-03-31"
              end-appointment:
                summary: End an appointment immediately
                value:
                  do: end-appointment
                  appointment: "01kc0t9x4c0000000000000000"
                  because: left
              erase:
                summary: Erase the name of a person who left long ago
                value:
                  do: erase
                  values:
                  - place: 7
                    field: name
                  reason: Asked for by the person and granted.
                  confirm: cannot be undone
      responses:
        "200":
          $ref: "#/components/responses/PeopleNow"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "412":
          $ref: "#/components/responses/PeopleChanged"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        "428":
          $ref: "#/components/responses/TagNeeded"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/people/journal:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: getPeopleJournal
      tags:
      - people
      summary: Get the partnership journal, with each entry's verdict and hashes
      description: For users who make appointments, and scrutineers. Recorded in the access log.
      parameters:
      - $ref: "#/components/parameters/sincePlace"
      responses:
        "200":
          description: The entries in order, and whether the hash chain is intact.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PeopleJournal"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/frameworks:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listFrameworks
      tags:
      - partnerships
      summary: List the published framework versions
      responses:
        "200":
          description: Oldest first.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FrameworkVersions"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/frameworks/{version}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: version
      in: path
      required: true
      description: The number of a published version.
      schema:
        type: string
        example: "1"
    get:
      operationId: getFramework
      tags:
      - partnerships
      summary: Get a framework version with its published text
      responses:
        "200":
          description: The version and its YAML text.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Framework"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/frameworks/trial:
    parameters:
    - $ref: "#/components/parameters/partnership"
    post:
      operationId: tryFramework
      tags:
      - partnerships
      summary: Validate a framework and run its examples (dry run)
      description: |
        Validates the document as for publishing and runs each example. Nothing is stored. The response lists every
        validation error with its location, and the result of every example. A failing example does not fail the
        request.
      requestBody:
        required: true
        content:
          application/yaml:
            schema:
              type: string
              description: A framework in YAML, at most 1 MB.
      responses:
        "200":
          description: The validation errors and the result of each example.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Trial"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/frameworks/trial/cases:
    parameters:
    - $ref: "#/components/parameters/partnership"
    post:
      operationId: tryText
      tags:
      - policy
      summary: Start a dry run of a policy text on all live cases
      description: |
        Business unit only; 404 for others. As in a proposal, the text is first merged with the changes in versions
        published since its base version. Runs in the background: poll the same URL until `state` is no longer
        `running`. No case is changed and no draft is created. The caller's next dry run replaces this one.
      requestBody:
        required: true
        content:
          application/yaml:
            schema:
              type: string
              description: The whole document in YAML, at most 1 MB.
      responses:
        "202":
          description: The background job has started.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RunningCases"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
    get:
      operationId: getTriedText
      tags:
      - policy
      summary: Get the dry run results for the caller's policy text
      responses:
        "200":
          description: The progress and results.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RunningCases"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/frameworks/{version}/trial:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: version
      in: path
      required: true
      description: The number of a published version.
      schema:
        type: string
        example: "1"
    post:
      operationId: tryExamples
      tags:
      - partnerships
      summary: Run examples against a published version (dry run)
      requestBody:
        required: true
        content:
          application/yaml:
            schema:
              type: string
              description: A document with partnership and examples, at most 1 MB.
      responses:
        "200":
          description: The validation errors and the result of each example.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Trial"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/frameworks/{version}/policy:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: version
      in: path
      required: true
      description: The number of a published version.
      schema:
        type: string
        example: "1"
    get:
      operationId: getPolicy
      tags:
      - partnerships
      summary: Get a framework version in plain English
      description: |
        Describes the rules that the service applies, for readers who know the partnership's documents. Each statement
        appears under its rule, with the rule's wording, source and level, and the interpretation used where the
        document is unclear. Returns JSON, or Markdown if `Accept` requests `text/markdown`.
      responses:
        "200":
          description: The policy in plain English.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Policy"
            text/markdown:
              schema:
                type: string
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/frameworks/{version}/policy/search:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: version
      in: path
      required: true
      description: The number of a published version.
      schema:
        type: string
        example: "1"
    get:
      operationId: searchPolicy
      tags:
      - partnerships
      summary: Search a framework version's plain-English text
      parameters:
      - name: q
        in: query
        description: The words to find. A section matches if it has all of them.
        schema:
          type: string
          example: quorum
      responses:
        "200":
          description: The matching sections, the best first.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PolicyMatches"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/frameworks/{version}/pathways:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: version
      in: path
      required: true
      description: The number of a published version.
      schema:
        type: string
        example: "1"
    get:
      operationId: getPathways
      tags:
      - partnerships
      summary: List each review type's steps, with the due dates of a case referred today
      responses:
        "200":
          description: The pathways. To change one, write the draft's text.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Pathways"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/frameworks/{version}/cases:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: version
      in: path
      required: true
      description: The number of a published version.
      schema:
        type: string
        example: "2"
    post:
      operationId: tryOnCases
      tags:
      - partnerships
      summary: Start a dry run of a version on all live cases
      description: |
        For the business unit and those asked to approve the version; 404 for others. Runs in the background: poll the
        same URL until `state` is no longer `running`. No case is changed.
      responses:
        "202":
          description: The background job has started.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RunningCases"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
    get:
      operationId: getTriedOnCases
      tags:
      - partnerships
      summary: Get the dry run results for a version
      description: |
        For the business unit, scrutineers and those asked to approve the version; 404 for others, or if there has been
        no dry run. All cases are counted.
        Cases that the caller cannot access are counted in `others` and not listed.
      responses:
        "200":
          description: The progress and results.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RunningCases"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/frameworks/{version}/cases/stop:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: version
      in: path
      required: true
      description: The number of a published version.
      schema:
        type: string
        example: "2"
    post:
      operationId: stopTrying
      tags:
      - partnerships
      summary: Stop a dry run and keep the results so far
      responses:
        "200":
          description: The progress when the job stopped.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RunningCases"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/frameworks/{version}/moves:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: version
      in: path
      required: true
      description: The number of a published version.
      schema:
        type: string
        example: "2"
    post:
      operationId: moveCases
      tags:
      - partnerships
      summary: Migrate live cases to the version in force
      description: |
        Business unit only, after a dry run of the version on the live cases. Cases are migrated one at a time in the
        background, each by its own journal entry. Earlier entries are not re-evaluated under the new version.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CasesToMove"
            examples:
              two:
                summary: Two cases
                value:
                  cases:
                  - KE-2026-0007
                  - KE-2026-0012
              all:
                summary: All eligible cases
                value: {}
      responses:
        "202":
          description: The background job has started.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Moves"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
    get:
      operationId: getMoves
      tags:
      - partnerships
      summary: Get the progress of a case migration
      description: Business unit and scrutineers only; 404 for others.
      responses:
        "200":
          description: The most recent migration to this version.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Moves"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/frameworks/{version}/moves/stop:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: version
      in: path
      required: true
      description: The number of a published version.
      schema:
        type: string
        example: "2"
    post:
      operationId: stopMoving
      tags:
      - partnerships
      summary: Stop a case migration, leaving the remaining cases on their version
      responses:
        "200":
          description: The progress when the job stopped.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Moves"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/drafts:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listDrafts
      tags:
      - policy
      summary: List the policy drafts
      responses:
        "200":
          description: Newest first. Empty unless the caller writes, approves or scrutinises drafts.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Drafts"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: beginDraft
      tags:
      - policy
      summary: Create a draft (only one can be open at a time)
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewDraft"
            example: {}
      responses:
        "201":
          description: The draft with its text.
          headers:
            Location:
              description: The path of the draft.
              schema:
                type: string
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Draft"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/drafts/{draft}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/draft"
    get:
      operationId: getDraft
      tags:
      - policy
      summary: Get a draft with its text, validation errors and revisions
      responses:
        "200":
          $ref: "#/components/responses/DraftNow"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: actOnDraft
      tags:
      - policy
      summary: Undo a change, answer questions, merge organisations, or set aside, resume, update or delete a draft
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DraftAct"
            example:
              do: undo
              revision: 3
      responses:
        "200":
          $ref: "#/components/responses/DraftNow"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "412":
          $ref: "#/components/responses/DraftChanged"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/drafts/{draft}/review:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/draft"
    get:
      operationId: reviewDraft
      tags:
      - policy
      summary: Get a draft's changes and the questions for its author
      description: Runs the draft's examples. The lists are empty while the draft has validation errors.
      responses:
        "200":
          description: The changes and open questions. Answer them with the draft operation `answer`.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DraftReview"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/drafts/{draft}/text:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/draft"
    put:
      operationId: writeDraft
      tags:
      - policy
      summary: Save the text of a draft
      description: |
        Send the ETag of the revision that the text is based on. Changes saved by others since then are merged. If
        both changed the same part, nothing is saved and the response identifies the conflict.
      parameters:
      - $ref: "#/components/parameters/ifMatch"
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/yaml:
            schema:
              type: string
              description: The whole document in YAML, at most 1 MB.
      responses:
        "200":
          $ref: "#/components/responses/DraftNow"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "412":
          $ref: "#/components/responses/DraftChanged"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        "428":
          $ref: "#/components/responses/TagNeeded"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/drafts/{draft}/examples:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/draft"
    put:
      operationId: writeDraftExamples
      tags:
      - policy
      summary: Save the examples of a draft
      description: |
        Send the ETag of the revision that the text is based on. Changes saved by others since then are merged. If
        both changed the same part, nothing is saved and the response identifies the conflict.
      parameters:
      - $ref: "#/components/parameters/ifMatch"
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/yaml:
            schema:
              type: string
              description: The whole document in YAML, at most 1 MB.
      responses:
        "200":
          $ref: "#/components/responses/DraftNow"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "412":
          $ref: "#/components/responses/DraftChanged"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        "428":
          $ref: "#/components/responses/TagNeeded"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/drafts/{draft}/trial:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/draft"
    post:
      operationId: tryDraft
      tags:
      - policy
      summary: Start a dry run of a draft on all live cases
      description: |
        Business unit only; 404 for others. Runs in the background: poll the same URL until `state` is no longer
        `running`. No case is changed. `sha256` is the hash of the text being tested. A draft with validation errors
        is not run on any case.
      responses:
        "202":
          description: The background job has started.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RunningCases"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
    get:
      operationId: getTriedDraft
      tags:
      - policy
      summary: Get the dry run results for a draft
      responses:
        "200":
          description: The progress and results.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RunningCases"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/drafts/{draft}/proposal:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/draft"
    post:
      operationId: sendDraft
      tags:
      - policy
      summary: Submit a draft for approval as the next version
      description: |
        Writes the version number, start date and change summary into the text, and runs every example. A draft with
        validation errors or failing examples is refused, and the response lists them all.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DraftSent"
            example:
              revision: 4
              inForceFrom: "2026-04-01"
              summary: The quorum gains the health partner.
      responses:
        "200":
          description: The current status of the version.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PolicyVersion"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/proposals:
    parameters:
    - $ref: "#/components/parameters/partnership"
    post:
      operationId: proposeText
      tags:
      - policy
      summary: Submit a policy text for approval as the next version
      description: |
        The text is merged into the version in force up to its start date, preserving changes published since its base
        version. The base is taken from its `version`, or inferred from the text. Unless `undoes` is true, a text that
        would revert changes is refused, with each affected sentence. A refused proposal stores nothing.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ProposedText"
            example:
              text: 'partnership: kent ...'
              inForceFrom: "2026-04-01"
              summary: The quorum gains the health partner.
      responses:
        "200":
          description: The current status of the version.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PolicyVersion"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/proposals/{version}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: version
      in: path
      required: true
      description: The number of a version.
      schema:
        type: string
        example: "3"
    get:
      operationId: getProposal
      tags:
      - policy
      summary: Get a version and its approval status
      responses:
        "200":
          description: The version, with the hash of the text that is to be approved.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PolicyVersion"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/proposals/{version}/changes:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: version
      in: path
      required: true
      description: The number of a version.
      schema:
        type: string
        example: "3"
    get:
      operationId: getProposalChanges
      tags:
      - policy
      summary: Get what a version changes, riskiest first
      responses:
        "200":
          description: The changes since the version before it. There are no questions.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DraftReview"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/proposals/{version}/answer:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: version
      in: path
      required: true
      description: The number of a version.
      schema:
        type: string
        example: "3"
    post:
      operationId: answerProposal
      tags:
      - policy
      summary: Approve a proposed text, or return it with a reason
      description: |
        The approver must not have contributed to the text. They are the approver named by the version in force, or
        otherwise another member of the business unit. The service cannot tell whether two accounts belong to one
        person, so it flags an approval made under a contributor's name.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ProposalAnswer"
            example:
              answer: approve
              sha256: "0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f"
      responses:
        "200":
          description: The current status of the version.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PolicyVersion"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/policy/readings:
    parameters:
    - $ref: "#/components/parameters/partnership"
    post:
      operationId: confirmReading
      tags:
      - policy
      summary: Confirm the interpretation of a rule in the policy in force
      description: |
        Where a source is unclear, the rule states its interpretation (`assumed`). The business unit confirms it, and
        the partnership journal records who did so and when. Confirming again changes nothing.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ConfirmedReading"
            example:
              rule: NC-12
      responses:
        "200":
          description: The version that contains the interpretation.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PolicyVersion"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/policy/update:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: getPolicyUpdate
      tags:
      - policy
      summary: Get the available update to the bundled framework, with its differences
      description: |
        Upgrading the service never changes a policy. To apply the update, create a draft with `bundled` and submit it for approval. For users who write, approve or scrutinise drafts.
      responses:
        "200":
          description: The update, if there is one.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PolicyUpdate"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/templates:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listTemplates
      tags:
      - policy
      summary: List the bundled templates
      description: A template can be used to start a draft, or compared with a version.
      responses:
        "200":
          description: The template that the partnership started from is listed first.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PolicyTemplates"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/templates/{template}/comparison:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: template
      in: path
      required: true
      description: A template id from the template list.
      schema:
        type: string
        example: children
    get:
      operationId: compareWithTemplate
      tags:
      - policy
      summary: Compare a version with a template, sentence by sentence
      description: The partnership's name, region and date are inserted into the template first.
      parameters:
      - name: version
        in: query
        description: The version number. Defaults to the version in force.
        schema:
          type: integer
          minimum: 1
      responses:
        "200":
          description: Each sentence that differs, in the template and in the version.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TemplateCompared"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/frameworks/{version}/withdrawal:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: version
      in: path
      required: true
      description: The number of a version.
      schema:
        type: string
        example: "3"
    post:
      operationId: withdrawFramework
      tags:
      - policy
      summary: Withdraw a version before it takes effect
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Withdrawal"
            example:
              reason: The agencies need more time.
      responses:
        "200":
          description: The current status of the version.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PolicyVersion"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/frameworks/{version}/comparison:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: version
      in: path
      required: true
      description: The number of a version.
      schema:
        type: string
        example: "3"
    get:
      operationId: compareFrameworks
      tags:
      - policy
      summary: Compare two versions, sentence by sentence
      parameters:
      - name: with
        in: query
        description: The number of the other version. Defaults to the version that this one changes.
        schema:
          type: integer
          minimum: 1
      responses:
        "200":
          description: Each sentence that differs, before and after.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/VersionsCompared"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/closure-days:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listClosureDays
      tags:
      - people
      summary: List the partnership's non-working days and the next year's bank holidays
      description: Users outside the business unit see only the closures in effect, not pending ones.
      responses:
        "200":
          description: The closures, in the order they were entered.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClosureDays"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: closeDays
      tags:
      - people
      summary: Add a non-working day or period
      description: |
        Business unit only. Recorded in the partnership journal. Working-day limits then skip these days, and the
        deadlines of all open cases are recalculated within seconds. Past days take effect only after a second person
        approves.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DaysToClose"
            example:
              from: "2026-12-24"
              until: "2026-12-31"
              name: Office closed at Christmas
      responses:
        "200":
          description: The updated non-working days.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClosureDays"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/closure-days/preview:
    parameters:
    - $ref: "#/components/parameters/partnership"
    post:
      operationId: previewClosureDays
      tags:
      - people
      summary: Preview the deadlines that a closure would move
      description: Business unit only. Nothing is stored.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DaysToClose"
            example:
              from: "2026-12-24"
              until: "2026-12-31"
              name: Office closed at Christmas
      responses:
        "200":
          description: Each deadline that would change, in the cases that the caller can access.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ForetoldDates"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/closure-days/{place}/preview:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: place
      in: path
      required: true
      description: The sequence number of the closure's entry.
      schema:
        type: integer
        format: int64
        minimum: 1
    get:
      operationId: previewClosure
      tags:
      - people
      summary: Preview the deadlines moved by approving a closure's pending change, or else by withdrawing the closure
      description: Business unit only. Nothing is stored.
      responses:
        "200":
          description: Each deadline that would change, in the cases that the caller can access.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ForetoldDates"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/closure-days/{place}/withdrawal:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: place
      in: path
      required: true
      description: The sequence number of the closure's entry.
      schema:
        type: integer
        format: int64
        minimum: 1
    post:
      operationId: openDays
      tags:
      - people
      summary: Withdraw a closure
      description: |
        Business unit only. If the days are in the past, or a task would no longer be overdue, the withdrawal takes
        effect only after a second person approves.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DaysToOpen"
      responses:
        "200":
          description: The updated non-working days.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClosureDays"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/closure-days/{place}/answer:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: place
      in: path
      required: true
      description: The sequence number of the pending entry, from `asked`.
      schema:
        type: integer
        format: int64
        minimum: 1
    post:
      operationId: answerClosureDays
      tags:
      - people
      summary: Approve or reject a pending change, or cancel your own
      description: Business unit only. Users cannot approve their own entries.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SecondAnswer"
      responses:
        "200":
          description: The updated non-working days.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClosureDays"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/subject-access/search:
    parameters:
    - $ref: "#/components/parameters/partnership"
    post:
      operationId: searchForPerson
      tags:
      - subject-access
      summary: Search for a person
      description: |
        Searches cases, returns, minutes, files, the caller's own notes and the partnership's people. Business unit only. A file that matches is named, never quoted. Recorded in the access log, without the names.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PersonSearch"
            example:
              names:
              - Zoe O'Brien
              - Zoe Reed
              born: "1988-05-14"
      responses:
        "200":
          description: One page of up to 25 records. Cases about the person come first.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PersonSearchResults"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/subject-access/preview:
    parameters:
    - $ref: "#/components/parameters/partnership"
    post:
      operationId: previewBundle
      tags:
      - subject-access
      summary: List the files and names in a selection
      description: |
        Use it to choose files to leave out and names to redact. Business unit only. Recorded in the access log, without the names.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/BundleSelection"
            example:
              names:
              - Zoe O'Brien
              records:
              - id: case:NS-2026-0007
                include: whole
      responses:
        "200":
          description: The files, and the names that the service knows.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/BundlePreview"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/subject-access/bundle:
    parameters:
    - $ref: "#/components/parameters/partnership"
    post:
      operationId: getBundle
      tags:
      - subject-access
      summary: Download the full bundle
      description: |
        An index, a Word document for each record, and the attachments. Nothing is redacted. Business unit only. Recorded in the access log, without the names.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/BundleSelection"
            example:
              names:
              - Zoe O'Brien
              records:
              - id: case:NS-2026-0007
                include: whole
      responses:
        "200":
          description: A zip file.
          content:
            application/zip:
              schema:
                type: string
                format: binary
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/subject-access/redacted-bundle:
    parameters:
    - $ref: "#/components/parameters/partnership"
    post:
      operationId: getRedactedBundle
      tags:
      - subject-access
      summary: Download the redacted copy
      description: |
        The same documents without other people's recorded details, safety warnings, anything restricted or the chosen names. The preview lists what is left out. Attachments are left out and listed in the index. Business unit only. Recorded in the access log, without the names.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RedactedBundleSelection"
            example:
              names:
              - Zoe O'Brien
              records:
              - id: case:NS-2026-0007
                include: whole
              redact:
              - Sam Reed
      responses:
        "200":
          description: A zip file.
          content:
            application/zip:
              schema:
                type: string
                format: binary
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/retention:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listRetention
      tags:
      - retention
      summary: List records that are due for disposal or on legal hold
      description: Business unit only; 404 for others. Includes only cases that the caller can access.
      responses:
        "200":
          description: Both lists.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RetentionList"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/retention/cases/{reference}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: getRetentionOfCase
      tags:
      - retention
      summary: Get a case's retention period, legal hold and erasure preview
      description: Business unit only; 404 for others.
      responses:
        "200":
          description: The retention status.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Retention"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/retention/cases/{reference}/entries:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    post:
      operationId: retainCase
      tags:
      - retention
      summary: Place or lift a legal hold on a case, or erase it
      description: 'Business unit only. `do` selects the operation. Maximum body size: 128 kB.'
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RetentionEntry"
            examples:
              hold:
                summary: Place a hold for an inquiry
                value:
                  do: place-hold
                  reason: The inquiry has asked for it.
              erase:
                summary: Erase permanently
                value:
                  do: erase-record
                  confirm: cannot be undone
      responses:
        "200":
          description: The updated retention status.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Retention"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/retention/bodies/{body}/meetings/{meeting}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/body"
    - $ref: "#/components/parameters/meeting"
    get:
      operationId: getRetentionOfMeeting
      tags:
      - retention
      summary: Get a meeting's retention period, legal hold and erasure preview
      description: Business unit only; 404 for others.
      responses:
        "200":
          description: The retention status.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Retention"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/retention/bodies/{body}/meetings/{meeting}/entries:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/body"
    - $ref: "#/components/parameters/meeting"
    post:
      operationId: retainMeeting
      tags:
      - retention
      summary: Place or lift a legal hold on a meeting, or erase it
      description: 'Business unit only. `do` selects the operation. Maximum body size: 128 kB.'
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RetentionEntry"
            examples:
              hold:
                summary: Place a hold for an inquiry
                value:
                  do: place-hold
                  reason: The inquiry has asked for it.
              erase:
                summary: Erase permanently
                value:
                  do: erase-record
                  confirm: cannot be undone
      responses:
        "200":
          description: The updated retention status.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Retention"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/erasure/cases/{reference}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: listStoredDataOfCase
      tags:
      - retention
      summary: List a case's erasable items and preview an erasure
      description: Business unit only; 404 for others. Items are described without their text, except that a subject is named.
      parameters:
      - name: items
        in: query
        description: Item ids, separated by commas. Adds `impact` to the response.
        schema:
          type: string
      responses:
        "200":
          description: The stored items.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StoredData"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: eraseStoredDataOfCase
      tags:
      - retention
      summary: Erase stored data of a case
      description: 'Business unit only. Also works in a closed partnership. Erases all of the items or none. Maximum body size: 128 kB.'
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EraseItems"
            examples:
              erase:
                summary: Erase one item permanently
                value:
                  items:
                  - "01kd6w3y8rq3n9v4t5b6c7d8e9"
                  reason: It is about another family.
                  confirm: cannot be undone
      responses:
        "200":
          description: The remaining items.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StoredData"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/erasure/bodies/{body}/meetings/{meeting}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/body"
    - $ref: "#/components/parameters/meeting"
    get:
      operationId: listStoredDataOfMeeting
      tags:
      - retention
      summary: List a meeting's erasable items and preview an erasure
      description: Business unit only; 404 for others. Items are described without their text.
      parameters:
      - name: items
        in: query
        description: Item ids, separated by commas. Adds `impact` to the response.
        schema:
          type: string
      responses:
        "200":
          description: The stored items.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StoredData"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: eraseStoredDataOfMeeting
      tags:
      - retention
      summary: Erase stored data of a meeting
      description: 'Business unit only. Also works in a closed partnership. Erases all of the items or none. Maximum body size: 128 kB.'
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EraseItems"
            examples:
              erase:
                summary: Erase one item permanently
                value:
                  items:
                  - "01kd6w3y8rq3n9v4t5b6c7d8e9"
                  reason: It is about another family.
                  confirm: cannot be undone
      responses:
        "200":
          description: The remaining items.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StoredData"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/erasure:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listStoredDataOfPartnership
      tags:
      - retention
      summary: List the partnership's erasable items outside cases and meetings, and preview an erasure
      description: Business unit only; 404 for others. Items are described without their text.
      parameters:
      - name: items
        in: query
        description: Item ids, separated by commas. Adds `impact` to the response.
        schema:
          type: string
      responses:
        "200":
          description: The stored items.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StoredData"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: eraseStoredDataOfPartnership
      tags:
      - retention
      summary: Erase stored data of the partnership outside its cases and meetings
      description: 'Business unit only. Also works in a closed partnership. Erases all of the items or none. Maximum body size: 128 kB.'
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EraseItems"
            examples:
              erase:
                summary: Erase one item permanently
                value:
                  items:
                  - "01kd6w3y8rq3n9v4t5b6c7d8e9"
                  reason: It is about another family.
                  confirm: cannot be undone
      responses:
        "200":
          description: The remaining items.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StoredData"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/retention/people:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: person
      in: query
      required: true
      description: The person's id, from the people list.
      schema:
        type: string
    get:
      operationId: getRetentionOfPerson
      tags:
      - retention
      summary: Get the retention period, legal hold and erasure preview for a person's data
      description: Business unit only; 404 for others.
      responses:
        "200":
          description: The retention status.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Retention"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/retention/people/entries:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: person
      in: query
      required: true
      description: The person's id, from the people list.
      schema:
        type: string
    post:
      operationId: retainPerson
      tags:
      - retention
      summary: Place or lift a legal hold on a person's data, or erase it
      description: 'Business unit only. `do` selects the operation. Maximum body size: 128 kB.'
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RetentionEntry"
            examples:
              hold:
                summary: Place a hold for an inquiry
                value:
                  do: place-hold
                  reason: The inquiry has asked for it.
              erase:
                summary: Erase permanently
                value:
                  do: erase-record
                  confirm: cannot be undone
      responses:
        "200":
          description: The updated retention status.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Retention"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/export:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: exportCase
      tags:
      - record
      summary: Export a case's audit trail for offline verification
      description: |
        A zip file with the entries as stored, their hashes, the values and salts that the caller may see, the meeting
        entries behind decisions, the frameworks and calendars applied, the signed tree head with Merkle paths, and a
        readable text. Verify it with `java -jar candour.jar verify FILE`. Recorded in the access log.
      responses:
        "200":
          description: The file.
          content:
            application/zip:
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/decisions/{place}/proof:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    - name: place
      in: path
      required: true
      description: The sequence number of the decision's entry in the case journal.
      schema:
        type: integer
        format: int64
        minimum: 1
    get:
      operationId: proveDecision
      tags:
      - record
      summary: Export the proof of a decision for offline verification
      description: |
        A zip file in the format of `exportCase`, with the basis of the decision: the facts known at the time, the
        rules evaluated and their results, attendance, quorum, votes and dissent, later responses, and the hash chain
        up to a signed tree head. Recorded in the access log.
      responses:
        "200":
          description: The file.
          content:
            application/zip:
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/heads:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listHeads
      tags:
      - record
      summary: List the signed tree heads of the partnership's audit trail
      description: In order, at most 500 per request. Tree heads contain only hashes and counts, and no case content.
      parameters:
      - name: after
        in: query
        description: Return tree heads after this counter.
        schema:
          type: integer
          format: int64
          minimum: 0
          default: 0
      responses:
        "200":
          description: The next tree heads.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SignedHeads"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /record/keys:
    get:
      operationId: listKeys
      tags:
      - record
      summary: List the public keys for verifying tree heads and exports
      security: []
      responses:
        "200":
          description: All keys ever used, including retired ones.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SigningKeys"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/refusals:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listRefusals
      tags:
      - people
      summary: List refused requests, newest first
      description: |
        Business unit and scrutineers only. Each row names the rules that refused the request, and contains no user
        input. Includes attempts that failed on a concurrent change. Refusals have their own hash chain, which
        `verify` checks.
      parameters:
      - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: A page of refused requests.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Refusals"
              example:
                refusals:
                - at: "2026-01-14T09:15:00Z"
                  name: Ann Hughes
                  operation: decide
                  wanted: Record a decision
                  reference: NS-2026-0001
                  rules:
                  - id: NS-Q-01
                    says: Three partners have to be there.
                  changedMeanwhile: false
                page: 1
                pages: 1
                total: 1
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/text-to-check:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listTextToCheck
      tags:
      - partnerships
      summary: List shared text that may identify a person
      description: |
        Business unit only; 404 for others. Text is left out if the caller cannot read the case that holds it, or the
        case or referral that it matches. Recorded in the access log.

        Confirm each text, or erase it. The items to erase have the same `place` under `/erasure/cases/{reference}` or
        `/erasure/bodies/{body}/meetings/{meeting}`. Text with no `reference` or `meeting` is under `/erasure`.
        Rewording an agenda item, or ceasing to share a finding, also takes it off the list.
      responses:
        "200":
          description: The texts that are waiting.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TextsToCheck"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: confirmTextToCheck
      tags:
      - partnerships
      summary: Confirm that a text can be shared, with a reason
      description: |
        Business unit only; 404 for others. The reason is recorded in the journal that holds the text. An item that is
        not on the caller's list gets 422. Maximum body size: 128 kB.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/TextConfirmation"
            example:
              item: "01kc0t9x4c0000000000000000.12.01kc0t9x4c0000000000000001"
              reason: It is a councillor with the same name.
      responses:
        "200":
          description: The text was confirmed.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TextConfirmed"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/privacy-notice:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: getPrivacyNotice
      tags:
      - partnerships
      summary: Get the details that the partnership has added to its privacy notice
      responses:
        "200":
          description: The details.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrivacyNotice"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: savePrivacyNotice
      tags:
      - partnerships
      summary: Replace the partnership's details in its privacy notice
      description: Business unit only. Omitted fields are cleared. The change is recorded in the partnership's journal.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PrivacyNoticeEntry"
            example:
              controller: Aldermere Council
              officer: dpo@example.org
              lawfulBasis: Public task.
              published: true
      responses:
        "200":
          description: The details.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PrivacyNotice"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /scrutiny:
    get:
      operationId: compare
      tags:
      - scrutiny
      summary: Compare partnerships using common categories
      description: |
        Covers the partnerships in which the caller is a scrutineer; 404 if there are none. Follows the referrals received between two dates, without imported history. Recorded in each partnership's access log.
      parameters:
      - name: from
        in: query
        description: The earliest date of referral. Defaults to a year before the end of the period.
        schema:
          type: string
          format: date
      - name: to
        in: query
        description: The latest date of referral. Defaults to today.
        schema:
          type: string
          format: date
      responses:
        "200":
          description: One row per partnership and kind of review.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ScrutinyFigures"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/scrutiny:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listReviews
      tags:
      - scrutiny
      summary: List the reviews behind a partnership's statistics
      description: Scrutineers and the business unit only; 404 for others.
      parameters:
      - name: from
        in: query
        description: The earliest date of referral. Defaults to a year before the end of the period.
        schema:
          type: string
          format: date
      - name: to
        in: query
        description: The latest date of referral. Defaults to today.
        schema:
          type: string
          format: date
      responses:
        "200":
          description: The individual reviews.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ScrutinyReviews"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /scrutiny/measures:
    get:
      operationId: compareMeasures
      tags:
      - scrutiny
      summary: Compare every measure across partnerships
      description: The figures of the comparison page, which agree with each overview. Not found if the period or type is not offered. Recorded in each access log.
      parameters:
      - name: year
        in: query
        description: 'The first month of the last reporting year, such as `2026-04`: this year (the default) or one of the 5 before it.'
        schema:
          type: string
          maxLength: 7
      - name: years
        in: query
        description: From 1 to 3. By default 3, or 1 if `year` is given.
        schema:
          type: integer
      - name: type
        in: query
        description: The type of review, from `types`. By default, `all`.
        schema:
          type: string
      responses:
        "200":
          description: The figures.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ScrutinyMeasures"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /scrutiny/outcomes:
    get:
      operationId: compareOutcomes
      tags:
      - scrutiny
      summary: Compare outcomes and timeliness across partnerships
      description: Follows the referrals received in some calendar years, with imported history. For the figures of the comparison page, use `/scrutiny/measures`. Recorded in each access log.
      parameters:
      - name: year
        in: query
        description: The last year. By default, this one.
        schema:
          type: integer
      - name: years
        in: query
        description: From 1 to 3. By default 3, or 1 if `year` is given.
        schema:
          type: integer
      - name: type
        in: query
        description: The type of review, from `types`.
        schema:
          type: string
      responses:
        "200":
          description: The current state.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ScrutinyOutcomes"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /scrutiny/outcomes/word:
    get:
      operationId: getOutcomesPaperWord
      tags:
      - scrutiny
      summary: Download the comparison as a board paper for Word
      description: It covers the latest three reporting years.
      parameters:
      - name: type
        in: query
        description: The type of review, from `types`.
        schema:
          type: string
      responses:
        "200":
          description: The file, as a download.
          content:
            application/vnd.openxmlformats-officedocument.wordprocessingml.document:
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /scrutiny/outcomes/pdf:
    get:
      operationId: getOutcomesPaperPdf
      tags:
      - scrutiny
      summary: Download the comparison as a board paper in PDF
      description: It covers the latest three reporting years.
      parameters:
      - name: type
        in: query
        description: The type of review, from `types`.
        schema:
          type: string
      responses:
        "200":
          description: The file, as a download.
          content:
            application/pdf:
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/overview:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: getPartnershipOverview
      tags:
      - matters
      summary: Get the partnership overview
      description: |
        Numbers are exact only where the caller can open every case counted. Not found for agency contacts and reviewers.
      parameters:
      - name: year
        in: query
        description: The first month of the reporting year, such as `2026-04`. The default is the current year.
        schema:
          type: string
          maxLength: 7
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PartnershipOverview"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/overview/late:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listLateWork
      tags:
      - matters
      summary: List what is late or waiting today
      description: |
        Covers every year and stage, by kind and then oldest first. It leaves out any case in which the caller has a conflict of interest, or that they are auditing blind. Not found for agency contacts and reviewers.
      responses:
        "200":
          description: The whole list.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LateList"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/overview/word:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: getPartnershipOverviewWord
      tags:
      - matters
      summary: Download the overview as a board paper in Word
      parameters:
      - name: year
        in: query
        description: The first month of the reporting year, such as `2026-04`. The default is the last 12 months or, for publication and before 2026-12-31, the current year. An earlier year has only figures.
        schema:
          type: string
          maxLength: 7
      - name: purpose
        in: query
        description: Withholds small numbers and leaves out single reviews.
        schema:
          type: string
          enum:
          - publication
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/overview/pdf:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: getPartnershipOverviewPdf
      tags:
      - matters
      summary: Download the overview as a board paper in PDF
      parameters:
      - name: year
        in: query
        description: The first month of the reporting year, such as `2026-04`. The default is the last 12 months or, for publication and before 2026-12-31, the current year. An earlier year has only figures.
        schema:
          type: string
          maxLength: 7
      - name: purpose
        in: query
        description: Withholds small numbers and leaves out single reviews.
        schema:
          type: string
          enum:
          - publication
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/overview/paper:
    parameters:
    - $ref: "#/components/parameters/partnership"
    post:
      operationId: getBoardPaperWithChairText
      tags:
      - matters
      summary: Download the board paper with a text from the chair
      description: |
        For the board's chair and the business unit. The text is not stored, and is refused if the name check matches it.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/BoardPaperEntry"
            example:
              chairText: Two actions are now more than a year late.
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/overview/reviews:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: getReviewLog
      tags:
      - matters
      summary: List the reviews that were open in a year
      parameters:
      - name: year
        in: query
        description: The first month of the reporting year, such as `2026-04`. The default is the current year.
        schema:
          type: string
          maxLength: 7
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ReviewLog"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/overview/reviews/spreadsheet:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: getReviewLogSpreadsheet
      tags:
      - matters
      summary: Download the review log as a spreadsheet
      parameters:
      - name: year
        in: query
        description: The first month of the reporting year, such as `2026-04`. The default is the current year.
        schema:
          type: string
          maxLength: 7
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/reports:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listPeriodReports
      tags:
      - matters
      summary: List the annual and highlight reports
      description: |
        To start one, open a matter in its register, with any day of the period as the answer to `period-date`.
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PeriodReports"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/reports/{register}/{period}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: register
      in: path
      required: true
      description: The id of the report's type of matter.
      schema:
        type: string
        maxLength: 80
    - name: period
      in: path
      required: true
      description: The first month of the year or quarter, such as `2026-04`.
      schema:
        type: string
        maxLength: 7
    get:
      operationId: getPeriodReport
      tags:
      - matters
      summary: Get an annual or highlight report
      description: |
        It is drafted from the records even before it is started. Once it is sent for approval, its tables are frozen.
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PeriodReport"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/reports/{register}/{period}/tables/{table}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: register
      in: path
      required: true
      description: The id of the report's type of matter.
      schema:
        type: string
        maxLength: 80
    - name: period
      in: path
      required: true
      description: The first month of the year or quarter, such as `2026-04`.
      schema:
        type: string
        maxLength: 7
    - name: table
      in: path
      required: true
      description: The table's id.
      schema:
        type: string
        maxLength: 200
    get:
      operationId: getPeriodReportTable
      tags:
      - matters
      summary: Get a table as the records now stand, with the rows behind it
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PeriodReportTable"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/reports/{register}/{period}/entries:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: register
      in: path
      required: true
      description: The id of the report's type of matter.
      schema:
        type: string
        maxLength: 80
    - name: period
      in: path
      required: true
      description: The first month of the year or quarter, such as `2026-04`.
      schema:
        type: string
        maxLength: 7
    post:
      operationId: recordOnPeriodReport
      tags:
      - matters
      summary: Write or request a section of a report
      description: |
        `do` selects the operation. Maximum body size: 128 kB.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PeriodReportEntry"
            example:
              do: write-section
              section: education
              text: Two head teachers joined the board.
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PeriodReport"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "412":
          $ref: "#/components/responses/DraftChanged"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/reports/{register}/{period}/submission:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: register
      in: path
      required: true
      description: The id of the report's type of matter.
      schema:
        type: string
        maxLength: 80
    - name: period
      in: path
      required: true
      description: The first month of the year or quarter, such as `2026-04`.
      schema:
        type: string
        maxLength: 7
    post:
      operationId: sendPeriodReport
      tags:
      - matters
      summary: Freeze a report and send it for approval
      description: |
        Attaches its PDF as the next version of its document and completes the step. Approve and publish it under `/cases/{reference}`.
      parameters:
      - $ref: "#/components/parameters/matchReason"
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PeriodReport"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "422":
          $ref: "#/components/responses/Refused"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/reports/{register}/{period}/word:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: register
      in: path
      required: true
      description: The id of the report's type of matter.
      schema:
        type: string
        maxLength: 80
    - name: period
      in: path
      required: true
      description: The first month of the year or quarter, such as `2026-04`.
      schema:
        type: string
        maxLength: 7
    get:
      operationId: getPeriodReportWord
      tags:
      - matters
      summary: Download a report in Word, with small counts of people withheld
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/reports/{register}/{period}/pdf:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: register
      in: path
      required: true
      description: The id of the report's type of matter.
      schema:
        type: string
        maxLength: 80
    - name: period
      in: path
      required: true
      description: The first month of the year or quarter, such as `2026-04`.
      schema:
        type: string
        maxLength: 7
    get:
      operationId: getPeriodReportPdf
      tags:
      - matters
      summary: Download a report as a tagged PDF, with small counts of people withheld
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/history:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listHistory
      tags:
      - cases
      summary: List imported reviews, latest first
      description: Business unit and scrutineer only.
      parameters:
      - name: disposal
        in: query
        description: Only those whose retention period has ended.
        schema:
          type: string
          enum:
          - due
      - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: A page of 50 past reviews.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PastReviews"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/history/import/{contents}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: contents
      in: path
      required: true
      description: What the file holds. Import the reviews first.
      schema:
        type: string
        enum:
        - reviews
        - findings
        - recommendations
        - actions
    post:
      operationId: importHistory
      tags:
      - cases
      summary: Preview or import history from a spreadsheet or Word table
      description: Business unit only. Statuses and fill colours are matched for each sheet separately. Without `save`, nothing changes. Repeating a request adds nothing, and a changed row corrects what it imported before. With the option `track-actions`, open actions become ordinary actions.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ImportRequest"
      responses:
        "200":
          description: What was imported, or would be.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/HistoryImport"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/history/reviews/{pastReview}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: pastReview
      in: path
      required: true
      description: The past review's id, from the list.
      schema:
        type: string
        maxLength: 80
    get:
      operationId: getPastReview
      tags:
      - cases
      summary: Get an imported review
      description: Business unit and scrutineer only.
      responses:
        "200":
          description: The past review.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PastReview"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/history/reviews/{pastReview}/removal:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: pastReview
      in: path
      required: true
      description: The past review's id, from the list.
      schema:
        type: string
        maxLength: 80
    post:
      operationId: removePastReview
      tags:
      - cases
      summary: Delete an imported review, or one of its items
      description: Business unit only. It cannot be undone, and is recorded in the partnership journal.
      parameters:
      - name: pastItem
        in: query
        description: The id of one finding, recommendation or action. Omit it to delete the whole review.
        schema:
          type: string
          maxLength: 80
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PastReviewToRemove"
      responses:
        "200":
          description: It was deleted.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/HistoryRemoval"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/history/actions:
    parameters:
    - $ref: "#/components/parameters/partnership"
    post:
      operationId: trackImportedActions
      tags:
      - cases
      summary: Make open imported actions ordinary actions
      description: Business unit only. Their owners get tasks, emails and reminders.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ImportedActionsToTrack"
      responses:
        "200":
          description: Their owners have them.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ImportedActionsTracked"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/history/removal:
    parameters:
    - $ref: "#/components/parameters/partnership"
    post:
      operationId: removeAllHistory
      tags:
      - cases
      summary: Delete all imported history
      description: Business unit only. It cannot be undone, and is recorded in the partnership journal.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/HistoryToRemove"
      responses:
        "200":
          description: It was deleted.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/HistoryRemoval"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/report:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    - name: review
      in: path
      required: true
      description: The review's id, from the case.
      schema:
        type: string
        maxLength: 80
    get:
      operationId: getReviewReport
      tags:
      - cases
      summary: Get the report that a review sends to the national Panel
      description: |
        Drafted from the record under the headings that the framework sets. Once submitted, it shows the record as it was then. Not found if the review has no report, or the caller cannot read everything that it quotes.
      responses:
        "200":
          description: The report.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ReviewReport"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/report/entries:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    - name: review
      in: path
      required: true
      description: The review's id, from the case.
      schema:
        type: string
        maxLength: 80
    post:
      operationId: recordOnReviewReport
      tags:
      - cases
      summary: Edit, submit, sign off or return a review's report
      description: |
        `do` selects the operation. The business unit and the chair can edit. A change after sign-off needs a new sign-off. Maximum body size: 128 kB.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ReviewReportEntry"
            example:
              do: save-section
              section: analysis
              text: Agencies did not share what they knew.
      responses:
        "200":
          description: The updated report.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ReviewReport"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "412":
          $ref: "#/components/responses/DraftChanged"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/report/word:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    - name: review
      in: path
      required: true
      description: The review's id, from the case.
      schema:
        type: string
        maxLength: 80
    get:
      operationId: getReviewReportWord
      tags:
      - cases
      summary: Download a review's report as a Word document
      description: |
        Marked as a draft until it is signed off. The covering letter is `letters/national`.
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/report/pdf:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    - name: review
      in: path
      required: true
      description: The review's id, from the case.
      schema:
        type: string
        maxLength: 80
    get:
      operationId: getReviewReportPdf
      tags:
      - cases
      summary: Download a review's report as a tagged PDF
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/documents:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    - name: review
      in: path
      required: true
      description: The review's id, from the case.
      schema:
        type: string
        maxLength: 80
    get:
      operationId: listReviewDocuments
      tags:
      - cases
      summary: List a review's documents, with their versions and comments
      description: |
        To add a version, attach a file to the case with `review`, `step` and `document`. Download one by its `file`.
      responses:
        "200":
          description: The documents that the caller may see.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ReviewDocuments"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/documents/{document}/entries:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    - name: review
      in: path
      required: true
      description: The review's id, from the case.
      schema:
        type: string
        maxLength: 80
    - name: document
      in: path
      required: true
      description: The document's id.
      schema:
        type: string
        maxLength: 80
    post:
      operationId: recordOnReviewDocument
      tags:
      - cases
      summary: Send a draft for comment, comment on it or answer a comment
      description: |
        `do` selects the operation. A late comment, or one on a replaced version, is kept and marked. Maximum body size: 128 kB.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ReviewDocumentEntry"
            example:
              do: comment-on-draft
              version: 1
              where: Paragraph 4.2
              text: The visit was on 3 March.
      responses:
        "200":
          description: The review's documents.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ReviewDocuments"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "412":
          $ref: "#/components/responses/DraftChanged"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/comment-tasks:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listCommentTasks
      tags:
      - cases
      summary: List the drafts that the caller has to comment on, or answer comments on
      responses:
        "200":
          description: The tasks, oldest case first.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CommentTasks"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/document-templates:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listDocumentTemplates
      tags:
      - cases
      summary: List the blank forms that the policy supplies
      responses:
        "200":
          description: The templates, by type of review.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DocumentTemplates"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/document-templates/{type}/{form}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - name: type
      in: path
      required: true
      description: The id of the type of review.
      schema:
        type: string
        maxLength: 80
    - name: form
      in: path
      required: true
      description: The template's `form`, from the list.
      schema:
        type: string
        maxLength: 100
    get:
      operationId: getDocumentTemplate
      tags:
      - cases
      summary: Download a blank form as a Word document
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/report-tasks:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listReportTasks
      tags:
      - cases
      summary: List the reports that the caller has to sign off or change
      responses:
        "200":
          description: The tasks, oldest case first.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ReportTasks"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/publication:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: getPublication
      tags:
      - cases
      summary: Get what a case publishes, with its checklist and the search for personal details
      description: For full readers of a review that has reached the stage before publication.
      responses:
        "200":
          description: The releases of the case.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Publication"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/publication/entries:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    post:
      operationId: recordOnPublication
      tags:
      - cases
      summary: Prepare, confirm, publish or withdraw a release
      description: |
        `do` selects the operation. A release is prepared, sent to a second person, confirmed by them and then published, which completes its step. The response omits `search`. Maximum body size: 256 kB.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PublicationEntry"
            example:
              do: withdraw-release
              review: review-1
              step: publication
              urgent: true
              reason: A page names a school.
      responses:
        "200":
          description: The releases of the case.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Publication"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/public-page:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: getPublicPage
      tags:
      - partnerships
      summary: Get whether the public page is on, and every release
      description: Business unit only. The page itself is at `/public/{partnership}`, outside this API, with an Atom feed at `/feed`.
      responses:
        "200":
          description: The setting and the releases.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PublicPage"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: turnPublicPage
      tags:
      - partnerships
      summary: Turn the public page on or off
      description: Business unit only. A sandbox cannot turn it on.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PublicPageEntry"
            example:
              turn: "on"
      responses:
        "200":
          description: The setting and the releases.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PublicPage"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/letterhead:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: getLetterhead
      tags:
      - partnerships
      summary: Get the contact details and logo that are printed on letters and reports
      responses:
        "200":
          description: The letterhead.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Letterhead"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: saveLetterhead
      tags:
      - partnerships
      summary: Replace the letterhead
      description: |
        Business unit only. Maximum body size: 1.5 MB.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/LetterheadEntry"
            example:
              address: |-
                Civic Centre
                Aldermere AL1 1AA
              telephone: "01632 960 001"
      responses:
        "200":
          description: The saved letterhead.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Letterhead"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/your-reviews:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listYourReviews
      tags:
      - cases
      summary: List the reviews to which the caller is appointed
      description: |
        A reviewer's home page. It is empty for anyone else.
      responses:
        "200":
          description: The reviews, newest case first.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AssignedReviews"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/commission:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: getCommission
      tags:
      - cases
      summary: Get the candidates, reviewers, costs and written requests of a case
      description: |
        Lists the reviews that have or now need a reviewer. A reviewer is given no candidates, reasons or costs.
      responses:
        "200":
          description: The reviews.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Commission"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: recordCommissionEntry
      tags:
      - cases
      summary: Record a candidate, an appointment, a cost or a written request
      description: |
        Each is a journal entry. To withdraw a candidate, a cost or a message, send `correct` to the case with its `place`. Maximum body size: 256 kB.
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CommissionEntry"
            example:
              do: record-cost
              review: review-1
              kind: budget
              amount: "8000"
      responses:
        "200":
          description: The updated reviews.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Commission"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/actions:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: listActions
      tags:
      - cases
      summary: List actions from reviews across all cases, soonest first
      description: Includes actions in cases that the caller can access, and actions assigned to the caller. Recorded in the access log of each case included.
      parameters:
      - name: agency
        in: query
        description: Filter by responsible agency.
        schema:
          type: string
          maxLength: 200
      - name: type
        in: query
        description: Filter by review type.
        schema:
          type: string
          maxLength: 200
      - name: which
        in: query
        description: Filter by status.
        schema:
          type: string
          enum:
          - open
          - overdue
          - waiting
          - closed
          - all
          default: open
      - name: imported
        in: query
        description: Also list imported actions that have not become ordinary ones, for the business unit and the scrutineer.
        schema:
          type: boolean
          default: false
      - name: text
        in: query
        description: Filter by text.
        schema:
          type: string
          maxLength: 200
      - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: A page of actions.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Actions"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/actions/{action}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    - name: action
      in: path
      required: true
      description: The action's id within the case.
      schema:
        type: string
        maxLength: 80
    get:
      operationId: getAction
      tags:
      - cases
      summary: Get an action, as its owner or a user with access to its case
      responses:
        "200":
          description: The current state.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Action"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
    post:
      operationId: reportAction
      tags:
      - cases
      summary: Report progress on an action
      description: 'For the action''s owner or the business unit. Maximum body size: 128 kB.'
      parameters:
      - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ActionReport"
            example:
              progress: done
              text: All night staff were trained.
      responses:
        "200":
          description: The updated state.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Action"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "403":
          $ref: "#/components/responses/NotYours"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/KeyReused"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "422":
          $ref: "#/components/responses/Refused"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/recommendations:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: getRecommendations
      tags:
      - cases
      summary: List a case's recommendations
      description: |
        To respond to one, record the entry `answer-recommendation`.
      responses:
        "200":
          description: What the caller may see.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CaseRecommendations"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/contacts:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: getContacts
      tags:
      - cases
      summary: Get contact with the family and practitioners
      description: |
        Not found for anyone but the business unit, the family contact and the reviewer. To change it, record an entry such as `change-contact-details`, `record-contact` or `make-promise`.
      responses:
        "200":
          description: What the caller may see.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CaseContacts"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/contacts/{member}/letters/{letter}:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    - name: member
      in: path
      required: true
      schema:
        type: string
      description: The id of a relative or practitioner, or `subject`.
    - name: letter
      in: path
      required: true
      schema:
        type: string
        enum:
        - invitation
        - delay
        - report
        - publication
      description: One of the person's `letters`.
    get:
      operationId: getContactLetter
      tags:
      - cases
      summary: Download a letter to a family member or practitioner
      description: The letter is a draft for its sender to edit. Candour does not send or store it.
      parameters:
      - name: format
        in: query
        schema:
          type: string
          enum:
          - word
          - pdf
        description: The default is Word.
      responses:
        "200":
          description: The letter, as a download.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/public-search:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/body"
    - $ref: "#/components/parameters/meeting"
    get:
      operationId: searchPublicMeeting
      tags:
      - meetings
      summary: Search a meeting's public text and papers for details of cases
      description: For the business unit. It looks for the cases that have been on the body's agendas.
      responses:
        "200":
          description: What was found, and what could not be read.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MeetingSearch"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/find:
    parameters:
    - $ref: "#/components/parameters/partnership"
    post:
      operationId: findCases
      tags:
      - cases
      summary: Find cases by reference, name or word
      description: |
        Searches what the caller may see of cases, returns, minutes and files, and their own notes. It is a POST to keep names out of URLs. The access log of each case found records the search, but not its text.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ToFind"
            example:
              text: Zoe O'Brien
      responses:
        "200":
          description: One page of up to 25 cases and 25 meetings, newest first. Cases found by name come before those found by text.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FoundCases"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/TooLarge"
        "415":
          $ref: "#/components/responses/NotAFormat"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/home:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: getHome
      tags:
      - cases
      summary: Get the caller's home page
      description: Their first tasks, the most urgent live reviews and the meetings ahead. Parts that do not apply to their role are empty.
      responses:
        "200":
          description: The home page.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Home"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/home/tasks:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: getHomeTasks
      tags:
      - cases
      summary: List the caller's tasks of every kind
      description: The list that Home shows the start of, earliest due first. A request without a due date sorts as due today.
      parameters:
      - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: A page of tasks.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/HomeTasks"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/work:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: getWork
      tags:
      - cases
      summary: List the tasks that are due, soonest first
      parameters:
      - name: mine
        in: query
        description: Only the tasks that the caller can do now. Before 2026-12-30, everything that their posts, agencies and groups owe.
        schema:
          type: boolean
          default: false
      - name: capped
        in: query
        description: Stops counting at 1,000, or at the page after this one, so that response time does not depend on the number of cases. A count of 1,001 then means more than 1,000, and `more` indicates the same for `total`.
        schema:
          type: boolean
          default: false
      - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: A page of tasks, with counts and upcoming meetings.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Work"
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/spreadsheets/cases:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: getCasesSheet
      tags:
      - cases
      summary: Export cases as a spreadsheet
      description: All cases that the caller can access, newest first.
      parameters:
      - name: text
        in: query
        description: Only cases whose reference starts with this text.
        schema:
          type: string
          default: ''
      responses:
        "200":
          description: An Excel workbook, as a download.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/spreadsheets/deadlines:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: getDeadlinesSheet
      tags:
      - cases
      summary: Export deadlines as a spreadsheet
      description: All deadlines, soonest first.
      parameters:
      - name: mine
        in: query
        description: Only the tasks that the caller can do now. Before 2026-12-30, everything that their posts, agencies and groups owe.
        schema:
          type: boolean
          default: false
      - name: due
        in: query
        description: Filter by when they are due.
        schema:
          type: string
          enum:
          - all
          - overdue
          - week
          default: all
      responses:
        "200":
          description: An Excel workbook, as a download.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/spreadsheets/actions:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: getActionsSheet
      tags:
      - cases
      summary: Export actions from reviews as a spreadsheet
      description: Recorded in the access log of each case included.
      parameters:
      - name: agency
        in: query
        description: Filter by responsible agency.
        schema:
          type: string
          maxLength: 200
      - name: type
        in: query
        description: Filter by review type.
        schema:
          type: string
          maxLength: 200
      - name: which
        in: query
        description: Filter by status.
        schema:
          type: string
          enum:
          - open
          - overdue
          - waiting
          - closed
          - all
          default: open
      - name: text
        in: query
        description: Filter by text.
        schema:
          type: string
          maxLength: 200
      responses:
        "200":
          description: An Excel workbook, as a download.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/spreadsheets/figures:
    parameters:
    - $ref: "#/components/parameters/partnership"
    get:
      operationId: getFiguresSheet
      tags:
      - scrutiny
      summary: Export the statistics for a period as a spreadsheet
      description: The period's reviews, summarised by kind and listed individually. Scrutineers and the business unit only; 404 for others.
      parameters:
      - name: from
        in: query
        description: The earliest date of referral. Defaults to a year before the end of the period.
        schema:
          type: string
          format: date
      - name: to
        in: query
        description: The latest date of referral. Defaults to today.
        schema:
          type: string
          format: date
      responses:
        "200":
          description: An Excel workbook, as a download.
          content:
            "*/*":
              schema:
                type: string
                format: binary
        "400":
          $ref: "#/components/responses/BadInput"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        "429":
          $ref: "#/components/responses/TooOften"
        default:
          $ref: "#/components/responses/AnyProblem"
  /partnerships/{partnership}/cases/{reference}/tasks:
    parameters:
    - $ref: "#/components/parameters/partnership"
    - $ref: "#/components/parameters/reference"
    get:
      operationId: listCaseTasks
      tags:
      - cases
      summary: List the caller's tasks in a case, and what others owe
      responses:
        "200":
          description: The tasks, most urgent first. There are none until the caller has made any declarations.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CaseTasks"
        "401":
          $ref: "#/components/responses/NotSignedIn"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/AnyProblem"
components:
  securitySchemes:
    signIn:
      type: http
      scheme: bearer
      bearerFormat: JWT
      description: |
        A token for this service from the trusted OIDC provider, signed with RS256 or ES256. `sub` identifies the
        user. Group and role claims are ignored. If the service requires multi-factor authentication, a person's token
        without a second factor gets 401 with the error `insufficient_user_authentication`. Service accounts are exempt.
  parameters:
    partnership:
      name: partnership
      in: path
      required: true
      description: The id of a partnership in which the caller has a role.
      schema:
        type: string
        pattern: "[a-z][a-z0-9-]{1,39}"
        example: northshire
    callback:
      name: callback
      in: path
      required: true
      description: The id of a webhook.
      schema:
        type: string
        example: "01kc0t9x4c0000000000000000"
    sincePlace:
      name: since
      in: query
      description: Only entries after this sequence number.
      schema:
        type: integer
        format: int64
        minimum: 0
        default: 0
    opened:
      name: opened
      in: path
      required: true
      description: The id of a partnership.
      schema:
        type: string
        pattern: "[a-z][a-z0-9-]{1,39}"
        example: ashmere
    draft:
      name: draft
      in: path
      required: true
      description: The id of a draft.
      schema:
        type: string
    minutesVersion:
      name: version
      in: path
      required: true
      description: The version of the minutes, starting at 1.
      schema:
        type: integer
        format: int32
        minimum: 1
    reference:
      name: reference
      in: path
      required: true
      description: The case reference.
      schema:
        type: string
        example: "2026-0007"
    body:
      name: body
      in: path
      required: true
      description: The id of a body in the framework.
      schema:
        type: string
        example: review-panel
    duty:
      name: duty
      in: path
      required: true
      description: The id of a standing duty (one outside any review).
      schema:
        type: string
        example: rapid-review-audit
    meeting:
      name: meeting
      in: path
      required: true
      description: The id of a meeting of the body.
      schema:
        type: string
    page:
      name: page
      in: query
      description: The page number, starting at 1.
      schema:
        type: integer
        minimum: 1
        default: 1
    matchReason:
      name: matchReason
      in: query
      description: Why words in the file that may identify a person can be shared. Name no one, because proxies log queries.
      schema:
        type: string
        maxLength: 20000
    idempotencyKey:
      name: Idempotency-Key
      in: header
      description: |
        Makes the request safe to retry: the same key with the same body records nothing twice, and returns the current
        state. Scoped to the partnership, user and operation. The same key with a different body is refused.
      schema:
        type: string
        minLength: 8
        maxLength: 80
        example: "0b9f6c1e-5d0b-4d5c-9a60-8d1f6a0e7c11"
    ifMatch:
      name: If-Match
      in: header
      description: The ETag of the state that the request is based on. One quoted tag.
      schema:
        type: string
        example: "\"3f2a\""
    prefer:
      name: Prefer
      in: header
      description: "`return=minimal` (RFC 7240) asks for 204 without a body on success. Other preferences are ignored."
      schema:
        type: string
        example: return=minimal
    ifNoneMatch:
      name: If-None-Match
      in: header
      description: The `Candour-Answer-Tag` of an earlier response, exactly as received. An ETag never matches here.
      schema:
        type: string
        example: "\"9c41\""
  headers:
    AnswerTag:
      description: Changes whenever anything in the response changes, except the request time. Send it as If-None-Match.
      schema:
        type: string
    ETag:
      description: Changes with every journal entry. Send it as If-Match.
      schema:
        type: string
  responses:
    TheSame:
      description: Not modified, apart from the request time in `knownAt` and `about`. The access is still logged.
      headers:
        ETag:
          $ref: "#/components/headers/ETag"
        Candour-Answer-Tag:
          $ref: "#/components/headers/AnswerTag"
    DraftNow:
      description: The current draft.
      headers:
        ETag:
          $ref: "#/components/headers/ETag"
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/Draft"
    CaseNow:
      description: The current case.
      headers:
        ETag:
          $ref: "#/components/headers/ETag"
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/CaseFile"
    MeetingNow:
      description: The current meeting.
      headers:
        ETag:
          $ref: "#/components/headers/ETag"
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/Meeting"
    BodyNow:
      description: The current state of the body.
      headers:
        ETag:
          $ref: "#/components/headers/ETag"
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/Body"
    PeopleNow:
      description: The partnership's current people list.
      headers:
        ETag:
          $ref: "#/components/headers/ETag"
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/People"
    BadInput:
      description: The request body is not valid JSON (the line and column are given), or fields are missing, unknown or invalid.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          example:
            type: /api/problems/bad-input
            title: The request is not valid
            status: 400
            detail: One field needs to be changed. Nothing was recorded.
            reasons:
            - says: "“hapened” is not a recognised field."
              kind: input
              remedy: Did you mean “happened”?
              field: hapened
    NotSignedIn:
      description: The token is missing or invalid.
      headers:
        WWW-Authenticate:
          schema:
            type: string
          description: The bearer challenge.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    NotYours:
      description: The caller has no role that permits this operation.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    NotFound:
      description: The resource does not exist or the caller has no access to it. The response does not say which.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    KeyReused:
      description: The idempotency key was already used with a different body.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    CaseChanged:
      description: The ETag does not match the current state, which the problem includes.
      headers:
        ETag:
          $ref: "#/components/headers/ETag"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/CaseChangedProblem"
    MinutesNow:
      description: The current minutes.
      headers:
        ETag:
          $ref: "#/components/headers/ETag"
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/Minutes"
    MeetingChanged:
      description: The ETag does not match the current state, which the problem includes.
      headers:
        ETag:
          $ref: "#/components/headers/ETag"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/MeetingChangedProblem"
    BusinessChanged:
      description: The ETag does not match the current state, which the problem includes.
      headers:
        ETag:
          $ref: "#/components/headers/ETag"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/BusinessChangedProblem"
    PeopleChanged:
      description: The ETag does not match the current state, which the problem includes.
      headers:
        ETag:
          $ref: "#/components/headers/ETag"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/PeopleChangedProblem"
    DraftChanged:
      description: Another user changed the same part. Nothing was saved; `current` has the latest draft and the conflicts.
      headers:
        ETag:
          $ref: "#/components/headers/ETag"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/DraftChangedProblem"
    TooLarge:
      description: The request body exceeds this endpoint's size limit.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    TooOften:
      description: The rate limit was exceeded.
      headers:
        Retry-After:
          schema:
            type: integer
          description: The number of seconds to wait before retrying.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    NotAFormat:
      description: The request body is not application/json.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Refused:
      description: The request was refused. All reasons are listed; only the refusal was recorded.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          example:
            type: /api/problems/refused
            title: Refused
            status: 422
            detail: There is one reason. Only the refusal was recorded.
            reasons:
            - says: 'Not quorate: 2 of 3 required representatives are here. To become quorate you need the police.'
              kind: rule
              remedy: Wait for the police, or adjourn the item.
              rule:
                id: NS-Q-01
                says: The council, the health board and the police are needed.
                level: refuse
                cites:
                  document: Northshire handbook 2025
                  section: Terms of reference
    TagNeeded:
      description: This operation requires an If-Match header.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    AnyProblem:
      description: Any other problem.
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
  schemas:
    When:
      type: string
      description: A date in Europe/London, or a timestamp with its UTC offset.
      pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}(T.+)?$"
      example: "2026-01-14"
    GivenWhen:
      type: string
      maxLength: 200
      description: A date in Europe/London, or a timestamp with its UTC offset, in the years 1900 to 2150.
      pattern: "^(19[0-9]{2}|20[0-9]{2}|21[0-4][0-9]|2150)-[0-9]{2}-[0-9]{2}(T.+)?$"
      example: "2026-01-14"
    GivenDay:
      type: string
      format: date
      description: A date in Europe/London, in the years 1900 to 2150.
      pattern: "^(19[0-9]{2}|20[0-9]{2}|21[0-4][0-9]|2150)-[0-9]{2}-[0-9]{2}$"
      example: "2026-01-14"
    AnswerMap:
      type: object
      description: |
        Answers, keyed by the id of a fact or question in the framework. A value is true or false, an option id, a
        date or timestamp in the years 1900 to 2150, an integer, a single line of at most 200 characters or a
        narrative of at most 20,000. For a group or chronology it is a list of entries, each with answers keyed by
        part id. A partial date is a year and month, such as 2019-03, or a year. Use `{"notKnown": true}` for not
        known, and `{"none": true}` for none if the question allows it.
        A chronology entry with `"subject-seen": true` can say which subjects, by member id: `"whoSeen": "subject,relative-1"`.
        Money is a string of pounds, such as "1200.50". A person is a name, optionally followed by an email address.
        For a document, send the number of a version, or nothing for the latest; it is returned as
        `{"version": 3, "sha256": "…"}`.
      additionalProperties: true
      example:
        child: true
        born: "2019-03-04"
        ethnicity:
          notKnown: true
    NewContact:
      type: object
      description: A known person with this email address is appointed; anyone else is invited.
      required:
      - name
      - address
      additionalProperties: false
      properties:
        name:
          type: string
          maxLength: 200
        address:
          type: string
          maxLength: 200
          description: Their work email address.
        telephone:
          type: string
          maxLength: 200
    ImportRequest:
      type: object
      description: Whatever is not chosen is remembered from an earlier import, or else guessed.
      required:
      - file
      additionalProperties: false
      properties:
        file:
          type: string
          description: An Excel, OpenDocument, CSV or Word file of up to 8 MB, in Base64.
        save:
          type: boolean
          description: Save the rows and remember the choices.
        sheets:
          type: array
          items:
            $ref: "#/components/schemas/ImportSheetChoice"
        values:
          type: array
          items:
            $ref: "#/components/schemas/ImportValueChoice"
        options:
          type: array
          items:
            type: string
          description: Ids from `options` in the preview, such as `hidden-rows`. `no-leavers` confirms that nothing in the preview's `notes` marks a leaver among the rows taken. From 2026-12-31, saving needs it whenever it is offered.
        matchReason:
          type: string
          maxLength: 20000
          description: 'Only for history: why words in open actions that may identify a person can be shared.'
    ImportSheetChoice:
      type: object
      required:
      - number
      additionalProperties: false
      properties:
        number:
          type: integer
          minimum: 1
        leaveOut:
          type: boolean
        headingRow:
          type: integer
          minimum: 1
        noHeadings:
          type: boolean
        columns:
          type: object
          additionalProperties:
            type: string
          description: The id of a target by column letter. Other columns are not imported.
    ImportValueChoice:
      type: object
      required:
      - column
      additionalProperties: false
      properties:
        column:
          type: string
          description: An `id` from `targets` in the preview. Any other is ignored, with a sentence in `notes`.
        text:
          type: string
          description: 'As in the preview''s `values`, where it may start with its heading: `Left?: Yes`. Omit it if it is empty there.'
        value:
          type: string
          description: Omit it to leave these rows out.
        sheet:
          type: integer
          minimum: 1
          description: For a value that the preview lists with a `sheet`. Omit it to match the text in every sheet.
    HistoryImport:
      type: object
      additionalProperties: false
      required:
      - saved
      - rowsRead
      - headings
      - taken
      - leftOut
      - guesses
      - notes
      - problems
      - sheets
      - values
      - targets
      - options
      - links
      properties:
        saved:
          type: boolean
        rowsRead:
          type: integer
          description: The rows with text. Each is in `taken` or in `leftOut`.
        headings:
          type: array
          items:
            type: string
        taken:
          type: array
          items:
            $ref: "#/components/schemas/ImportedRow"
        leftOut:
          type: array
          items:
            $ref: "#/components/schemas/ImportRowMessage"
        guesses:
          type: array
          items:
            $ref: "#/components/schemas/ImportRowMessage"
        notes:
          type: array
          items:
            type: string
        problems:
          type: array
          items:
            type: string
          description: Why the rows cannot be saved.
        sheets:
          type: array
          items:
            $ref: "#/components/schemas/ImportSheet"
        values:
          type: array
          items:
            $ref: "#/components/schemas/ImportValue"
        targets:
          type: array
          items:
            $ref: "#/components/schemas/ImportTarget"
        options:
          type: array
          items:
            $ref: "#/components/schemas/ImportOption"
        links:
          type: array
          items:
            $ref: "#/components/schemas/HandedLink"
    ImportedRow:
      type: object
      additionalProperties: false
      required:
      - sheet
      - row
      - cells
      properties:
        sheet:
          type: string
        row:
          type: integer
        cells:
          type: array
          items:
            type: string
          description: One for each of `headings`.
    ImportRowMessage:
      type: object
      additionalProperties: false
      required:
      - sheet
      - row
      - message
      properties:
        sheet:
          type: string
        row:
          type: integer
        message:
          type: string
    ImportSheet:
      type: object
      additionalProperties: false
      required:
      - number
      - name
      - hidden
      - included
      - rowsRead
      - remembered
      - columns
      - notes
      properties:
        number:
          type: integer
        name:
          type: string
        hidden:
          type: boolean
        included:
          type: boolean
        rowsRead:
          type: integer
        headingRow:
          type: integer
        remembered:
          type: boolean
        columns:
          type: array
          items:
            $ref: "#/components/schemas/ImportColumn"
        notes:
          type: array
          items:
            type: string
    ImportColumn:
      type: object
      additionalProperties: false
      required:
      - letter
      - heading
      - hidden
      properties:
        letter:
          type: string
        heading:
          type: string
        hidden:
          type: boolean
        target:
          type: string
          description: Absent if the column is not imported.
    ImportValue:
      type: object
      additionalProperties: false
      required:
      - column
      - text
      - rows
      properties:
        column:
          type: string
        text:
          type: string
        rows:
          type: integer
        value:
          type: string
        sheet:
          type: integer
          description: The sheet's number, if the text is matched for each sheet separately.
    ImportTarget:
      type: object
      additionalProperties: false
      required:
      - id
      - label
      - required
      - values
      properties:
        id:
          type: string
        label:
          type: string
        required:
          type: boolean
        values:
          type: array
          items:
            $ref: "#/components/schemas/ImportOption"
    ImportOption:
      type: object
      additionalProperties: false
      required:
      - id
      - label
      properties:
        id:
          type: string
        label:
          type: string
    ChangedSentence:
      type: object
      additionalProperties: false
      required:
      - chapter
      - was
      - is
      properties:
        chapter:
          type: string
        was:
          type: string
          description: The old sentence. Empty if it was added.
        is:
          type: string
          description: The new sentence. Empty if it was removed.
    DraftClash:
      type: object
      additionalProperties: false
      required:
      - path
      - newest
      - mine
      properties:
        path:
          type: string
          description: The dot-separated key path. Empty for the whole text.
        newest:
          type: string
          description: The current value.
        mine:
          type: string
          description: The submitted value.
    MeetingRow:
      type: object
      additionalProperties: false
      required:
      - body
      - bodyName
      - meeting
      - startsAt
      - items
      properties:
        body:
          type: string
        bodyName:
          type: string
        meeting:
          type: string
        startsAt:
          $ref: "#/components/schemas/When"
        items:
          type: integer
    FoundMeeting:
      type: object
      additionalProperties: false
      required:
      - body
      - meeting
      - title
      - inMinutes
      properties:
        body:
          type: string
        meeting:
          type: string
        title:
          type: string
        inMinutes:
          type: boolean
          description: Whether its minutes match. Otherwise the name of one of its files does.
    Terms:
      type: object
      description: Options common to journal entries.
      properties:
        basis:
          $ref: "#/components/schemas/Basis"
        happened:
          $ref: "#/components/schemas/GivenWhen"
        why:
          type: string
          maxLength: 20000
          description: The reason for overriding a rule that requires one.
        matchReason:
          type: string
          maxLength: 20000
          description: Why words that may identify a person can be shared.
    Basis:
      type: string
      description: |
        `act`: done through the service now, and refused if it breaks a blocking rule. `report`: happened elsewhere;
        recorded, and flagged if it broke a rule.
      enum:
      - act
      - report
      default: act
    NewAction:
      type: object
      required:
      - what
      - agency
      - by
      properties:
        what:
          type: string
          maxLength: 20000
          description: What must be done. The owner sees this without the rest of the case.
        measure:
          type: string
          maxLength: 20000
          description: How its success will be measured. From 2026-12-26, required in a review that agrees an action plan.
        type:
          type: string
          maxLength: 200
          description: One of the review's `action types`. The default is the first.
        agency:
          type: string
          maxLength: 200
        person:
          type: string
          minLength: 1
          maxLength: 80
          description: The responsible person at the agency. If absent, the agency decides.
        by:
          $ref: "#/components/schemas/GivenDay"
    Erase:
      description: |
        Permanently erases personal values, each identified by entry and field. Business unit only, with a reason. The
        entries remain, with a marker in place of each value, and their hashes stay valid. Responses stored for
        idempotency keys of the same case, body or people list are deleted, and drafts and private notes that quote a
        value are redacted: preview this at `erasure`. Requires `If-Match` if the endpoint accepts it. A person whose
        name is erased is shown as “Name erased”.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - values
        - reason
        - confirm
        properties:
          do:
            type: string
            enum:
            - erase
          values:
            type: array
            minItems: 1
            items:
              type: object
              required:
              - place
              - field
              properties:
                place:
                  type: integer
                  format: int64
                  minimum: 1
                field:
                  type: string
                  maxLength: 200
          reason:
            type: string
            maxLength: 20000
          confirm:
            type: string
            enum:
            - cannot be undone
    Finding:
      type: object
      description: The result of a criterion, with each sub-condition.
      additionalProperties: false
      required:
      - says
      - answer
      - parts
      properties:
        says:
          type: string
        answer:
          type: string
          enum:
          - "yes"
          - "no"
          - not-known
        parts:
          type: array
          items:
            $ref: "#/components/schemas/Finding"
    Owes:
      type: object
      additionalProperties: false
      required:
      - code
      - name
      properties:
        code:
          type: string
        name:
          type: string
    Due:
      type: object
      additionalProperties: false
      required:
      - review
      - step
      - stepName
      - rule
      - owes
      - target
      - state
      - says
      - anchorPlace
      properties:
        review:
          type: string
          description: Empty for a case duty.
        step:
          type: string
        stepName:
          type: string
        rule:
          $ref: "#/components/schemas/Rule"
        owes:
          $ref: "#/components/schemas/Owes"
        target:
          type: boolean
          description: Whether this is a target rather than a limit.
        state:
          type: string
          enum:
          - not-yet-running
          - open
          - overdue
          - met
          - met-late
          - missed
          - no-longer-asked
        says:
          type: string
          description: A description of the deadline, even if it has no date yet.
        day:
          type: string
          format: date
          description: The due date (inclusive).
        dueBefore:
          type: string
          format: date-time
          description: The instant at which it becomes overdue.
        reckoning:
          $ref: "#/components/schemas/Reckoning"
        opens:
          $ref: "#/components/schemas/Reckoning"
        anchorPlace:
          type: integer
          format: int64
          description: The sequence number of the entry that it is counted from, or 0 for none.
        extendedFrom:
          type: string
          format: date
        nobody:
          type: string
          description: A message saying that the responsible post is vacant, if so.
    Reckoning:
      type: object
      description: How a deadline was calculated, as text and as data.
      additionalProperties: false
      required:
      - words
      - from
      - limit
      - day
      - tooLateFrom
      - skipped
      - provisional
      - assumed
      - calendar
      properties:
        words:
          type: string
          example: "4 February 2026: 15 working days after 14 January 2026 (counted as day 0), not counting weekends"
        from:
          $ref: "#/components/schemas/When"
        limit:
          type: string
          description: |
            The duration as text. From API version 2026-12-23, it is followed by "(counting days on which the office is closed)" where that applies.
          example: "15 working days"
        day:
          type: string
          format: date
        tooLateFrom:
          type: string
          format: date-time
        skipped:
          type: array
          items:
            $ref: "#/components/schemas/SkippedDay"
        provisional:
          type: boolean
          description: Whether the date is provisional because bank holidays are not yet published that far ahead.
        assumed:
          type: boolean
          description: Whether hours are counted from the start of the day because the time is not known.
        calendar:
          $ref: "#/components/schemas/CalendarVersion"
    SkippedDay:
      type: object
      additionalProperties: false
      required:
      - day
      - why
      properties:
        day:
          type: string
          format: date
        why:
          type: string
          example: Good Friday
    CalendarVersion:
      type: object
      additionalProperties: false
      required:
      - name
      - version
      properties:
        name:
          type: string
        version:
          type: integer
    ChainCheck:
      type: object
      additionalProperties: false
      required:
      - holds
      - says
      properties:
        holds:
          type: boolean
        says:
          type: string
    Entry:
      type: object
      additionalProperties: false
      required:
      - place
      - kind
      - happened
      - recorded
      - by
      - basis
      - framework
      - calendar
      - effective
      - marks
      - criteria
      - what
      properties:
        place:
          type: integer
          format: int64
        kind:
          type: string
          enum:
          - case-opened
          - facts-recorded
          - review-opened
          - agencies-named
          - agencies-asked
          - return-closed
          - return-uploaded
          - more-time-asked
          - colleague-proposed
          - return-proposal-answered
          - return-restricted
          - invitee-joined
          - case-linked
          - case-unlinked
          - notice-sent
          - pack-sent
          - recommended
          - action-agreed
          - action-reported
          - action-changed
          - action-answered
          - actions-reminded
          - step-done
          - sitting-planned
          - day-planned
          - decision-made
          - endorsement-given
          - extended
          - disagreement-raised
          - disagreement-escalated
          - disagreement-settled
          - corrected
          - values-erased
          - hold-placed
          - hold-lifted
          - retention-ended
          - attendance-corrected
          - relative-added
          - recommendation-answered
          - measure-set
          - impact-check-booked
          - impact-checked
          - family-contact-named
          - contact-details-recorded
          - contact-made
          - contact-noted
          - promise-made
          - promise-closed
          - family-member-changed
          - relative-removed
          - subject-recorded
          - subject-withdrawn
          - scrutiny-noted
          - scrutiny-sample-taken
          - blind-audit-began
          - own-decision-recorded
          - worksheet-saved
          - worksheet-filed
          - scrutiny-report-drafted
          - scrutiny-report-submitted
          - diary-entry-added
          - diary-entry-removed
          - referral-added
          - person-referred
          - facts-referred
          - case-note-added
          - matches-confirmed
          - protections-recorded
          - finding-recorded
          - finding-classified
          - recommendation-classified
          - bulletin-sent
          - learning-meeting-arranged
          - learning-meeting-cancelled
          - attendee-named
          - learning-meeting-held
          - learning-shared
          - course-findings-linked
          - participant-added
          - survey-sent
          - candidate-recorded
          - reviewer-appointed
          - reviewer-removed
          - cost-recorded
          - reviewer-asked
          - reviewer-replied
          - report-section-saved
          - release-prepared
          - release-submitted
          - release-confirmed
          - release-returned
          - release-published
          - release-withdrawn
          - release-kept
          - report-submitted
          - report-signed-off
          - report-section-requested
          - report-figures-frozen
          - audit-questions-set
          - audit-subject-recorded
          - audit-subject-removed
          - audit-form-sent
          - audit-moderated
          - audit-concern-raised
          - audit-concern-updated
          - draft-circulated
          - draft-commented
          - comment-answered
          - report-redirected
          - report-text-checked
          - report-returned
          - challenge-answered
          - agreed
          - record-answered
          - sitting-called-off
          - case-set-aside
          - case-passed-on
          - review-set-aside
          - delay-started
          - delay-reviewed
          - delay-ended
          - goes-by-version
          - file-attached
          - takes-part
          - takes-part-no-longer
          - conflict-declared
          - conflict-ended
          - declarations-made
          - access-asked
          - access-given
          - access-refused
          - answer-agreed
          - access-ended
          - invited
          - invitation-ended
          - meeting-called
          - meeting-moved
          - meeting-called-off
          - meeting-linked
          - meeting-answered
          - item-raised
          - item-changed
          - item-closed
          - motion-put
          - paper-attached
          - item-actions-agreed
          - stream-linked
          - question-received
          - question-answered
          - meeting-published
          - meeting-submitted
          - minutes-sent
          - minutes-answered
          - meeting-file-attached
          - item-listed
          - arrived
          - departed
          - chair-taken
          - interest-declared
          - item-concluded
          - duty-done
          - person-named
          - person-invited
          - invitation-accepted
          - invitation-withdrawn
          - account-confirmation-requested
          - account-confirmed
          - account-declined
          - account-change-started
          - account-changed
          - organisation-recorded
          - history-imported
          - history-removed
          - how-to-reach
          - sessions-ended
          - privacy-notice-saved
          - public-referral-redacted
          - referral-form-switched
          - public-referral-handled
          - referral-conflict-recorded
          - appointed
          - appointment-ended
          - sample-drawn
          - policy-sent
          - policy-approved
          - policy-returned
          - policy-withdrawn
          - reading-confirmed
          - database-restored
          - program-told
          - days-closed
          - days-opened
          - days-answered
        happened:
          $ref: "#/components/schemas/When"
        recorded:
          type: string
          format: date-time
        by:
          $ref: "#/components/schemas/EntryBy"
        basis:
          type: string
          enum:
          - act
          - report
        framework:
          type: integer
          description: The framework version used to validate the entry.
        calendar:
          type: integer
          description: The calendar version used to validate the entry.
        effective:
          type: boolean
        marks:
          type: array
          items:
            $ref: "#/components/schemas/Mark"
        criteria:
          type: object
          additionalProperties:
            $ref: "#/components/schemas/Finding"
          description: The result of every sub-condition at that time, keyed by rule id.
        what:
          type: object
          description: 'The event data, using the journal''s field names: ids of steps, options and reviews, and answers. For a case sample, `size`, `population` and `populationHash` are absent if hidden from the caller, as are cases that the caller cannot access.'
          additionalProperties: {}
        previous:
          type: string
          description: The hex hash of the previous entry.
        hash:
          type: string
          description: The hex hash of the previous hash and the stored bytes.
    EntryBy:
      type: object
      additionalProperties: false
      required:
      - person
      - capacity
      properties:
        person:
          type: string
        name:
          type: string
        capacity:
          type: string
    Mark:
      type: object
      additionalProperties: false
      required:
      - kind
      - says
      properties:
        kind:
          type: string
          enum:
          - late
          - breach
          - overridden
          - note
          - gap
          - outside
          - undated
        rule:
          type: string
        says:
          type: string
    Problem:
      type: object
      description: RFC 9457 problem details, with all reasons.
      required:
      - type
      - title
      - status
      - detail
      - reasons
      properties:
        type:
          type: string
          format: uri-reference
          example: /api/problems/refused
        title:
          type: string
        status:
          type: integer
        detail:
          type: string
        reasons:
          type: array
          items:
            $ref: "#/components/schemas/Reason"
        incident:
          type: string
          description: The incident number under which an internal error was logged. It is the response's `X-Request-Id`.
    DraftChangedProblem:
      allOf:
      - $ref: "#/components/schemas/Problem"
      - type: object
        required:
        - current
        properties:
          current:
            $ref: "#/components/schemas/Draft"
    Reason:
      type: object
      additionalProperties: false
      required:
      - says
      - kind
      properties:
        says:
          type: string
          description: The error message.
        kind:
          type: string
          enum:
          - rule
          - authority
          - integrity
          - input
          - stale
        remedy:
          type: string
          description: What to do next.
        rule:
          $ref: "#/components/schemas/Rule"
        field:
          type: string
          description: The request field that the reason concerns.
    Rule:
      type: object
      additionalProperties: false
      required:
      - id
      - says
      - level
      - cites
      properties:
        id:
          type: string
        says:
          type: string
        level:
          type: string
          enum:
          - refuse
          - refuse-unless-reason
          - warn
          - remind
          - inform
        cites:
          $ref: "#/components/schemas/Citation"
        assumed:
          type: string
          description: The interpretation used where the document is unclear, for the partnership to confirm.
        setAsideBy:
          type: array
          items:
            type: string
          minItems: 1
          description: The posts whose holders may override the rule with a reason. Absent if the acting user may.
    Citation:
      type: object
      additionalProperties: false
      required:
      - document
      - section
      properties:
        document:
          type: string
        section:
          type: string
    SampleToDraw:
      type: object
      required:
      - from
      - to
      - size
      - seed
      additionalProperties: false
      properties:
        from:
          type: string
          format: date
          description: The earliest date of a case's first referral.
        to:
          type: string
          format: date
          description: The latest date of a case's first referral.
        concept:
          type: string
          description: Only cases with a review in this common category. Omit for any kind.
        size:
          type: integer
          minimum: 1
          maximum: 50
          description: The sample size. If there are fewer eligible cases, all are selected.
        seed:
          type: string
          pattern: "^[A-Za-z0-9-]{1,40}$"
          description: The seed that determines the selection. Generate it randomly, or agree one in advance.
    ScrutinyWorkspaces:
      type: object
      description: The partnerships that the caller scrutinises, the most urgent first.
      required:
      - partnerships
      properties:
        partnerships:
          type: array
          items:
            $ref: "#/components/schemas/ScrutinyWorkspace"
    ScrutinyWorkspace:
      type: object
      description: The caller’s scrutiny of one partnership.
      required:
      - partnership
      - name
      - tasks
      - audits
      - hasDiary
      - diary
      - meetings
      properties:
        partnership:
          type: string
        name:
          type: string
        tasks:
          type: array
          items:
            $ref: "#/components/schemas/ScrutinyTask"
        audits:
          type: array
          items:
            $ref: "#/components/schemas/ScrutinyAudit"
        hasDiary:
          type: boolean
        diary:
          type: array
          items:
            $ref: "#/components/schemas/ScrutinyDiaryEntry"
          description: The caller’s own entries.
        meetings:
          type: array
          items:
            $ref: "#/components/schemas/ScrutinyMeeting"
          description: The meetings of three months either side of today.
    ScrutinyTask:
      type: object
      description: Something that the caller owes.
      required:
      - kind
      - target
      - name
      - about
      - workingDaysLate
      properties:
        kind:
          type: string
          enum:
          - begin-audit
          - audit
          - diary
          - duty
          - case
        target:
          type: string
          description: The type of audit, the id of the duty, or the reference of the audit or case.
        name:
          type: string
        about:
          type: string
        due:
          type: string
          format: date
        workingDaysLate:
          type: integer
          format: int64
    ScrutinyDiaryEntry:
      type: object
      description: A diary entry, which only its author can read.
      required:
      - place
      - activity
      - "on"
      - planned
      - subject
      - notes
      properties:
        place:
          type: integer
          format: int64
        activity:
          type: string
          enum:
          - observation
          - one-to-one
          - other
        "on":
          type: string
          format: date
        planned:
          type: boolean
          description: Whether it was saved before its date.
        meeting:
          type: string
        subject:
          type: string
        notes:
          type: string
    ScrutinyMeeting:
      type: object
      description: A meeting that could be observed.
      required:
      - id
      - name
      - "on"
      properties:
        id:
          type: string
          description: The ids of its body and of the meeting, with a slash between.
        name:
          type: string
        "on":
          type: string
          format: date
    ScrutinyAudit:
      type: object
      description: A scrutineer’s audit. It is also a matter, with the same reference.
      required:
      - reference
      - type
      - opened
      - status
      - abandoned
      - canSample
      - recommendations
      - previous
      properties:
        reference:
          type: string
        type:
          type: string
        opened:
          type: string
          format: date
        status:
          type: string
        author:
          type: string
        abandoned:
          type: boolean
          description: Whether its author lost the role before submitting.
        canSample:
          type: boolean
        work:
          $ref: "#/components/schemas/ScrutinyWork"
        submitted:
          type: string
          format: date
        recommendations:
          type: array
          items:
            $ref: "#/components/schemas/ScrutinyRecommendation"
        previous:
          type: array
          items:
            $ref: "#/components/schemas/ScrutinyRecommendation"
          description: Those of earlier audits. Empty in a list.
    ScrutinyWork:
      type: object
      description: The sample and the draft, for their author only.
      required:
      - from
      - to
      - seed
      - population
      - populationHash
      - blind
      - cases
      - assembledFindings
      - findings
      - conclusions
      - findingsMarkdown
      - conclusionsMarkdown
      - recommendations
      - revision
      properties:
        from:
          type: string
          format: date
        to:
          type: string
          format: date
        concept:
          type: string
        seed:
          type: string
        population:
          type: integer
        populationHash:
          type: string
        blind:
          type: boolean
        cases:
          type: array
          items:
            $ref: "#/components/schemas/ScrutinyCase"
        assembledFindings:
          type: string
          description: The points from the worksheets.
        findings:
          type: string
          description: Empty while the report uses the assembled findings.
        conclusions:
          type: string
        findingsMarkdown:
          type: string
        conclusionsMarkdown:
          type: string
        recommendations:
          type: array
          items:
            type: string
        revision:
          type: integer
          format: int64
          description: "0 until the draft is first saved."
    ScrutinyCase:
      type: object
      description: A sampled case. One that is left out has no reference.
      required:
      - position
      - state
      properties:
        position:
          type: integer
        reference:
          type: string
        state:
          type: string
          enum:
          - blind
          - not-started
          - in-progress
          - completed
          - left-out
    ScrutinyRecommendation:
      type: object
      description: A submitted recommendation.
      required:
      - audit
      - made
      - text
      - actions
      properties:
        audit:
          type: string
        made:
          type: string
          format: date
        text:
          type: string
        answer:
          type: string
          description: Absent until it has an action or a reason for having none.
        actions:
          type: array
          items:
            type: string
    ScrutinyWorksheet:
      type: object
      description: The worksheet for one case. While it is blind it has no findings or answers.
      required:
      - position
      - reference
      - blind
      - decision
      - options
      - tookPart
      - findings
      - papers
      - files
      - questions
      - answers
      properties:
        position:
          type: integer
        reference:
          type: string
        blind:
          type: boolean
        decision:
          type: string
        options:
          type: array
          items:
            $ref: "#/components/schemas/ScrutinyOption"
        tookPart:
          type: boolean
        findings:
          type: array
          items:
            $ref: "#/components/schemas/ScrutinySection"
          description: The decision, reasons, quorum, timing and outside feedback.
        papers:
          type: array
          items:
            $ref: "#/components/schemas/ScrutinySection"
          description: What the decision makers saw.
        files:
          type: array
          items:
            $ref: "#/components/schemas/ScrutinyFile"
        questions:
          type: array
          items:
            $ref: "#/components/schemas/Ask"
        answers:
          type: object
          additionalProperties: true
    ScrutinyOption:
      type: object
      description: An option of the decision.
      required:
      - id
      - label
      properties:
        id:
          type: string
        label:
          type: string
    ScrutinyFile:
      type: object
      description: A file attached to the referral or a return.
      required:
      - file
      - name
      properties:
        file:
          type: string
        name:
          type: string
    ScrutinySection:
      type: object
      description: A headed part of a worksheet or report.
      required:
      - heading
      - lines
      properties:
        heading:
          type: string
        lines:
          type: array
          items:
            $ref: "#/components/schemas/ScrutinyLine"
    ScrutinyLine:
      type: object
      description: A paragraph. Its label may be empty.
      required:
      - label
      - text
      properties:
        label:
          type: string
        text:
          type: string
    ScrutinyReport:
      type: object
      description: The submitted report, or the caller’s own draft.
      required:
      - byline
      - sections
      - unprintable
      properties:
        byline:
          type: string
        sections:
          type: array
          items:
            $ref: "#/components/schemas/ScrutinySection"
        unprintable:
          type: array
          items:
            type: string
    ScrutinyAuditToBegin:
      type: object
      description: The audit to begin.
      required:
      - type
      properties:
        type:
          type: string
          description: The id of a type of matter that has `scrutiny audit`.
    ScrutinyAuditEntry:
      oneOf:
      - $ref: "#/components/schemas/TakeScrutinySample"
      - $ref: "#/components/schemas/RecordOwnDecision"
      - $ref: "#/components/schemas/RevealOutcome"
      - $ref: "#/components/schemas/SaveWorksheet"
      - $ref: "#/components/schemas/LeaveOutCase"
      - $ref: "#/components/schemas/SaveScrutinyReport"
      - $ref: "#/components/schemas/SubmitScrutinyReport"
      discriminator:
        propertyName: do
        mapping:
          take-sample: "#/components/schemas/TakeScrutinySample"
          record-own-decision: "#/components/schemas/RecordOwnDecision"
          reveal-outcome: "#/components/schemas/RevealOutcome"
          save-worksheet: "#/components/schemas/SaveWorksheet"
          leave-out-case: "#/components/schemas/LeaveOutCase"
          save-report: "#/components/schemas/SaveScrutinyReport"
          submit-report: "#/components/schemas/SubmitScrutinyReport"
    TakeScrutinySample:
      type: object
      description: Draws from the decided reviews that the caller can read. With `blind`, each case is closed to the caller until they decide it.
      required:
      - do
      - from
      - to
      - size
      - seed
      properties:
        do:
          type: string
          enum:
          - take-sample
        from:
          type: string
          format: date
        to:
          type: string
          format: date
        concept:
          type: string
        size:
          type: integer
        seed:
          type: string
        blind:
          type: boolean
    RecordOwnDecision:
      type: object
      description: Records the caller’s decision on a blind case, and reveals the outcome.
      required:
      - do
      - position
      - option
      - reasons
      properties:
        do:
          type: string
          enum:
          - record-own-decision
        position:
          type: integer
          description: The case’s position in the sample, from 1.
        option:
          type: string
        reasons:
          type: string
    RevealOutcome:
      type: object
      description: Reveals the outcome of a blind case without deciding it.
      required:
      - do
      - position
      properties:
        do:
          type: string
          enum:
          - reveal-outcome
        position:
          type: integer
          description: The case’s position in the sample, from 1.
    SaveWorksheet:
      type: object
      description: Replaces the answers on a worksheet, which may be unfinished.
      required:
      - do
      - position
      - answers
      properties:
        do:
          type: string
          enum:
          - save-worksheet
        position:
          type: integer
          description: The case’s position in the sample, from 1.
        answers:
          type: object
          additionalProperties: true
    LeaveOutCase:
      type: object
      description: Declares the caller’s conflict of interest in a sampled case.
      required:
      - do
      - position
      - reason
      properties:
        do:
          type: string
          enum:
          - leave-out-case
        position:
          type: integer
          description: The case’s position in the sample, from 1.
        reason:
          type: string
    SaveScrutinyReport:
      type: object
      description: Replaces the draft.
      required:
      - do
      properties:
        do:
          type: string
          enum:
          - save-report
        findings:
          type: string
        conclusions:
          type: string
        format:
          type: string
          enum:
          - plain
          - markdown
          description: Of `findings` and `conclusions`; `plain` if omitted. Markdown has paragraphs, headings, lists and tables only.
        recommendations:
          type: array
          items:
            $ref: "#/components/schemas/ScrutinyDraftRecommendation"
        revision:
          type: integer
          format: int64
          description: The revision that was edited. Omit it the first time.
    SubmitScrutinyReport:
      type: object
      description: Submits the draft, which needs conclusions and every worksheet.
      required:
      - do
      properties:
        do:
          type: string
          enum:
          - submit-report
        revision:
          type: integer
          format: int64
        namesChecked:
          type: boolean
          description: Stands in for `matchReason` before version 2026-12-30, unless the installation is strict.
        matchReason:
          type: string
          maxLength: 20000
          description: Why words that may identify a person can be shared.
    ScrutinyDraftRecommendation:
      type: object
      description: A recommendation in a draft.
      required:
      - text
      properties:
        text:
          type: string
    ScrutinyDiaryChange:
      oneOf:
      - $ref: "#/components/schemas/SaveDiaryEntry"
      - $ref: "#/components/schemas/RemoveDiaryEntry"
      discriminator:
        propertyName: do
        mapping:
          save-diary-entry: "#/components/schemas/SaveDiaryEntry"
          remove-diary-entry: "#/components/schemas/RemoveDiaryEntry"
    SaveDiaryEntry:
      type: object
      description: Adds an entry, or replaces one. It needs a subject or a meeting.
      required:
      - do
      - activity
      - "on"
      properties:
        do:
          type: string
          enum:
          - save-diary-entry
        replaces:
          type: integer
          format: int64
        activity:
          type: string
          enum:
          - observation
          - one-to-one
          - other
        "on":
          type: string
          format: date
        meeting:
          type: string
        subject:
          type: string
        notes:
          type: string
    RemoveDiaryEntry:
      type: object
      description: Removes an entry.
      required:
      - do
      - place
      properties:
        do:
          type: string
          enum:
          - remove-diary-entry
        place:
          type: integer
          format: int64
    Samples:
      type: object
      additionalProperties: false
      required:
      - samples
      properties:
        samples:
          type: array
          items:
            $ref: "#/components/schemas/SampleRow"
    SampleRow:
      type: object
      additionalProperties: false
      required:
      - place
      - by
      - capacity
      - at
      - from
      - to
      - seed
      properties:
        place:
          type: integer
          format: int64
          description: The sequence number of its entry in the partnership journal.
        by:
          type: string
          description: The name of the user who drew the sample.
        capacity:
          type: string
        at:
          type: string
          format: date-time
        from:
          type: string
          format: date
        to:
          type: string
          format: date
        concept:
          type: string
          description: The kind of review, as a common category. Absent for any kind.
        size:
          type: integer
          description: The requested sample size. Absent if hidden from the caller.
        seed:
          type: string
        population:
          type: integer
          description: The number of eligible cases. Absent if hidden from the caller.
    Sample:
      type: object
      description: |
        If a conflict of interest bars the caller from any case in the partnership, figures that could reveal that
        case are hidden: the sample's `size` and `population`, `populationHash`, `drawn` and `repeated` are all
        absent. They are shown for a sample that the caller drew while already barred, because the case cannot have
        affected them.
      additionalProperties: false
      required:
      - sample
      - cases
      properties:
        sample:
          $ref: "#/components/schemas/SampleRow"
        populationHash:
          type: string
          description: The hex SHA-256 of the references of all eligible cases, sorted, each followed by a newline. Absent if hidden from the caller.
        drawn:
          type: integer
          description: The number of cases drawn. Absent if hidden from the caller.
        cases:
          type: array
          items:
            $ref: "#/components/schemas/SampleCase"
          description: The sampled cases that the caller can access, in draw order.
        repeated:
          $ref: "#/components/schemas/SampleAgain"
    SampleCase:
      type: object
      additionalProperties: false
      required:
      - reference
      - number
      - concepts
      - notes
      properties:
        reference:
          type: string
        number:
          type: string
          description: 'The ranking value: the hex SHA-256 of the seed, a space and the reference.'
        received:
          type: string
          format: date
          description: When its first referral was received.
        concepts:
          type: array
          items:
            type: string
          description: The case's kinds of review, as common categories.
        notes:
          type: integer
          description: The number of scrutineer's notes on the case.
    SampleAgain:
      type: object
      description: The result of repeating the draw now for the caller. Absent if hidden from the caller.
      additionalProperties: false
      required:
      - same
      - population
      - added
      - gone
      properties:
        same:
          type: boolean
          description: Whether the eligible cases and the selection are unchanged.
        population:
          type: integer
          description: The number of eligible cases now.
        added:
          type: integer
          description: The number of cases that have become eligible since the draw.
        gone:
          type: integer
          description: The number of cases that are no longer eligible because their record was corrected.
    Audit:
      type: object
      additionalProperties: false
      required:
      - reference
      - review
      - step
      - selfAssessment
      - sent
      - lead
      - grades
      - questions
      - subjects
      - agencies
      - concerns
      properties:
        reference:
          type: string
        review:
          type: string
        step:
          type: string
          description: The step whose returns are the forms.
        selfAssessment:
          type: boolean
        sent:
          type: boolean
        lead:
          type: boolean
        grades:
          type: array
          items:
            type: string
        questions:
          type: array
          items:
            $ref: "#/components/schemas/AuditQuestion"
        subjects:
          type: array
          items:
            $ref: "#/components/schemas/AuditSubject"
        agencies:
          type: array
          items:
            $ref: "#/components/schemas/AuditAgency"
        concerns:
          type: array
          items:
            $ref: "#/components/schemas/AuditConcern"
    DraftedAuditReport:
      type: object
      additionalProperties: false
      required:
      - title
      - step
      - document
      - sent
      - canEdit
      - canSend
      - sections
      properties:
        title:
          type: string
        step:
          type: string
        document:
          type: string
        sent:
          type: boolean
        canEdit:
          type: boolean
        canSend:
          type: boolean
        sections:
          type: array
          items:
            $ref: "#/components/schemas/DraftedAuditSection"
    DraftedAuditSection:
      type: object
      additionalProperties: false
      required:
      - id
      - heading
      - text
      - markdown
      - revision
      - paragraphs
      - tables
      - gaps
      properties:
        id:
          type: string
        heading:
          type: string
        text:
          type: string
        markdown:
          type: string
          description: 'The same text with its structure. Send it back with `format: markdown`.'
        revision:
          type: integer
          format: int64
        paragraphs:
          type: array
          items:
            type: string
        tables:
          type: array
          items:
            $ref: "#/components/schemas/DraftedAuditTable"
        gaps:
          type: array
          items:
            type: string
    DraftedAuditTable:
      type: object
      additionalProperties: false
      required:
      - name
      - columns
      - rows
      properties:
        name:
          type: string
        columns:
          type: array
          items:
            type: string
        rows:
          type: array
          items:
            type: array
            items:
              type: string
    AuditReportText:
      type: object
      additionalProperties: false
      properties:
        text:
          type: string
          description: Omit it to draft the section from the record again.
        format:
          type: string
          enum:
          - plain
          - markdown
          description: Of `text`; `plain` if omitted. Markdown has paragraphs, headings, lists and tables only.
        revision:
          type: integer
          format: int64
          description: The revision that the text is based on. Omit it for the first save.
        matchReason:
          type: string
          description: Why words that may identify a person can be shared.
    AuditReportSubmission:
      type: object
      additionalProperties: false
      properties:
        matchReason:
          type: string
          description: Why words that may identify a person can be shared.
    AuditQuestion:
      type: object
      additionalProperties: false
      required:
      - id
      - text
      - kind
      - counts
      properties:
        id:
          type: string
        text:
          type: string
        kind:
          type: string
          enum:
          - open
          - graded
          - numeric
        counts:
          type: array
          items:
            $ref: "#/components/schemas/AuditGradeCount"
    AuditGradeCount:
      type: object
      additionalProperties: false
      required:
      - grade
      - own
      - moderated
      properties:
        grade:
          type: string
        own:
          type: integer
          format: int64
        moderated:
          type: integer
          format: int64
    AuditSubject:
      type: object
      additionalProperties: false
      required:
      - id
      - label
      properties:
        id:
          type: string
        label:
          type: string
        name:
          type: string
        born:
          type: string
          format: date
        number:
          type: string
    AuditAgency:
      type: object
      additionalProperties: false
      required:
      - id
      - name
      - outstanding
      - moderated
      - received
      properties:
        id:
          type: string
        name:
          type: string
        outstanding:
          type: boolean
        moderated:
          type: boolean
        received:
          type: array
          items:
            type: string
          description: The subjects on which it has sent a form.
    AuditConcern:
      type: object
      additionalProperties: false
      required:
      - concern
      - agency
      - subject
      - raised
      - text
      properties:
        concern:
          type: integer
          format: int64
        agency:
          type: string
        subject:
          type: string
        raised:
          type: string
          format: date-time
        text:
          type: string
        sharedWith:
          type: string
        sharedOn:
          type: string
          format: date
        action:
          type: string
    AuditForm:
      type: object
      additionalProperties: false
      required:
      - agency
      - subject
      - draft
      - answers
      - moderated
      - lastTime
      - lastTimeModerated
      properties:
        agency:
          type: string
        subject:
          type: string
        sent:
          type: string
          format: date-time
        draft:
          type: boolean
        answers:
          type: array
          items:
            $ref: "#/components/schemas/AuditAnswer"
        moderated:
          type: array
          items:
            $ref: "#/components/schemas/AuditAnswer"
        lastTime:
          type: array
          items:
            $ref: "#/components/schemas/AuditAnswer"
        lastTimeModerated:
          type: array
          items:
            $ref: "#/components/schemas/AuditAnswer"
    AuditAnswer:
      type: object
      additionalProperties: false
      required:
      - question
      properties:
        question:
          type: string
        answer:
          type: string
          description: The text, grade or number, or `No information available`.
        evidence:
          type: string
          description: The evidence for a grade, or the reason for a moderated one.
        improvement:
          type: string
    AuditQuestionEntry:
      type: object
      required:
      - text
      - kind
      additionalProperties: false
      properties:
        id:
          type: string
          maxLength: 200
          description: Give it to reword a question, so that answers still carry forward.
        text:
          type: string
          maxLength: 1000
        kind:
          type: string
          enum:
          - open
          - graded
          - numeric
    AuditEntry:
      type: object
      required:
      - do
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - set-audit-questions
          - copy-audit-questions
          - record-audit-subject
          - remove-audit-subject
          - save-audit-form
          - send-audit-form
          - moderate-audit-form
          - raise-audit-concern
          - update-audit-concern
        questions:
          type: array
          items:
            $ref: "#/components/schemas/AuditQuestionEntry"
        grades:
          type: array
          items:
            type: string
        from:
          type: string
          maxLength: 200
          description: The reference of the audit to copy.
        subject:
          type: string
          maxLength: 200
          description: Omit it to add a subject, and in a self-assessment.
        name:
          type: string
          maxLength: 200
          description: The name of the subject.
        born:
          type: string
          format: date
        number:
          type: string
          maxLength: 200
          description: An NHS or record number.
        agency:
          type: string
          maxLength: 200
          description: The agency whose form or concern it is.
        answers:
          type: array
          description: Questions that are not listed keep their answers.
          items:
            $ref: "#/components/schemas/AuditAnswer"
        restUnavailable:
          type: boolean
          description: Answers each blank question with `No information available`.
        namesChecked:
          type: boolean
          description: Stands in for `matchReason` before version 2026-12-30, unless the installation is strict.
        text:
          type: string
          maxLength: 20000
          description: The concern.
        concern:
          type: integer
          format: int64
        sharedWith:
          type: string
          maxLength: 200
          description: Who was told of the concern. Needs `sharedOn`.
        sharedOn:
          type: string
          format: date
        action:
          type: string
          maxLength: 20000
          description: What the lead did, which closes the concern.
        matchReason:
          type: string
          maxLength: 20000
          description: Why words that may identify a person can be shared.
    Learning:
      type: object
      additionalProperties: false
      required:
      - themes
      - items
      - page
      - pages
      - total
      properties:
        themes:
          type: array
          items:
            $ref: "#/components/schemas/Theme"
        items:
          type: array
          items:
            $ref: "#/components/schemas/LearningItem"
        page:
          type: integer
        pages:
          type: integer
        total:
          type: integer
          format: int64
    Theme:
      type: object
      description: The counts cover only what the caller may see.
      additionalProperties: false
      required:
      - id
      - name
      - retired
      - priority
      - findings
      - recommendations
      properties:
        id:
          type: string
        name:
          type: string
        retired:
          type: boolean
        priority:
          type: boolean
        countsAs:
          type: string
          description: The default theme that it is also listed under.
        findings:
          type: integer
        recommendations:
          type: integer
    LearningItem:
      type: object
      description: A finding or recommendation.
      additionalProperties: false
      required:
      - id
      - recommendation
      - text
      - day
      - themes
      - goodPractice
      - repeated
      - shared
      - imported
      - sharedWords
      - identical
      - responses
      - actions
      properties:
        id:
          type: string
        recommendation:
          type: boolean
        text:
          type: string
        day:
          type: string
          format: date
        themes:
          type: array
          items:
            type: string
        goodPractice:
          type: boolean
        repeated:
          type: boolean
        shared:
          type: boolean
        imported:
          type: boolean
        reference:
          type: string
          description: Absent if it is shared from a review that the caller cannot open.
        reviewType:
          type: string
        sharedWords:
          type: array
          items:
            type: string
        identical:
          type: integer
          description: In earlier learning, how many others with the same wording, actions and impact it stands for.
        responses:
          type: array
          items:
            type: string
          description: Why the partnership did not act.
        actions:
          type: array
          items:
            $ref: "#/components/schemas/LearningAction"
    LearningAction:
      type: object
      additionalProperties: false
      required:
      - text
      - owner
      - status
      - progress
      - evidence
      properties:
        text:
          type: string
        owner:
          type: string
        status:
          type: string
        progress:
          type: string
        effect:
          type: string
          enum:
          - improved
          - unchanged
          - too-early
        evidence:
          type: string
    CaseLearning:
      type: object
      additionalProperties: false
      required:
      - reviews
      - links
      properties:
        reviews:
          type: array
          items:
            $ref: "#/components/schemas/ReviewLearning"
        links:
          type: array
          items:
            $ref: "#/components/schemas/SurveyLink"
          description: Only in the response to `send-survey`, if the links cannot be emailed.
    ReviewLearning:
      type: object
      additionalProperties: false
      required:
      - review
      - items
      - shared
      properties:
        review:
          type: string
        items:
          type: array
          items:
            $ref: "#/components/schemas/LearningWithEarlier"
        shared:
          type: array
          items:
            $ref: "#/components/schemas/SharedLearning"
        course:
          $ref: "#/components/schemas/Course"
    LearningWithEarlier:
      type: object
      description: Having nothing earlier does not show that it is new.
      additionalProperties: false
      required:
      - item
      - addressedBy
      - sameThemeTotal
      - sameTheme
      - similarWording
      properties:
        item:
          $ref: "#/components/schemas/LearningItem"
        place:
          type: integer
          format: int64
          description: The entry to withdraw, for a finding.
        addressedBy:
          type: array
          items:
            type: string
        sameThemeTotal:
          type: integer
        sameTheme:
          type: array
          items:
            $ref: "#/components/schemas/LearningItem"
        similarWording:
          type: array
          items:
            $ref: "#/components/schemas/LearningItem"
    Course:
      type: object
      additionalProperties: false
      required:
      - findings
      - otherFindings
      - participants
      - surveys
      properties:
        findings:
          type: array
          items:
            $ref: "#/components/schemas/LearningItem"
        otherFindings:
          type: integer
          description: How many linked findings the caller cannot see.
        participants:
          type: array
          items:
            $ref: "#/components/schemas/CourseParticipant"
        surveys:
          type: array
          items:
            $ref: "#/components/schemas/CourseSurvey"
    CourseParticipant:
      type: object
      additionalProperties: false
      required:
      - place
      - name
      - email
      - managerEmail
      properties:
        place:
          type: integer
          format: int64
        name:
          type: string
        email:
          type: string
        managerEmail:
          type: string
    CourseSurvey:
      type: object
      additionalProperties: false
      required:
      - audience
      - step
      - sent
      - recipients
      - replies
      - withheld
      - questions
      properties:
        audience:
          type: string
          enum:
          - participants
          - managers
        step:
          type: string
        sent:
          type: array
          items:
            type: string
            format: date
        recipients:
          type: integer
        replies:
          type: integer
        withheld:
          type: boolean
          description: With fewer than 5 replies, there are no counts or comments.
        questions:
          type: array
          items:
            $ref: "#/components/schemas/SurveyQuestion"
    SurveyQuestion:
      type: object
      description: Without options, it asks for an optional comment.
      additionalProperties: false
      required:
      - id
      - name
      - options
      - comments
      properties:
        id:
          type: string
        name:
          type: string
        options:
          type: array
          items:
            $ref: "#/components/schemas/SurveyOption"
        comments:
          type: array
          items:
            $ref: "#/components/schemas/SurveyComment"
    SurveyOption:
      type: object
      additionalProperties: false
      required:
      - id
      - label
      properties:
        id:
          type: string
        label:
          type: string
        count:
          type: integer
    SurveyComment:
      type: object
      additionalProperties: false
      required:
      - id
      - text
      properties:
        id:
          type: string
        text:
          type: string
    SurveyLink:
      type: object
      additionalProperties: false
      required:
      - address
      - path
      properties:
        address:
          type: string
        path:
          type: string
    SurveyForm:
      type: object
      additionalProperties: false
      required:
      - status
      - course
      - questions
      properties:
        status:
          type: string
          enum:
          - open
          - received
          - used
          - closed
        course:
          type: string
        questions:
          type: array
          items:
            $ref: "#/components/schemas/SurveyQuestion"
    SurveyReply:
      type: object
      required:
      - link
      additionalProperties: false
      properties:
        link:
          type: string
          maxLength: 500
        answers:
          type: object
          additionalProperties:
            type: string
          description: 'By question id: the id of an option, or a comment.'
    SharedLearningList:
      type: object
      additionalProperties: false
      required:
      - items
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/SharedLearning"
    SharedLearning:
      type: object
      description: A bulletin or a learning event.
      additionalProperties: false
      required:
      - id
      - title
      - agencies
      properties:
        id:
          type: string
        title:
          type: string
        reference:
          type: string
          description: Only for a full reader of its review.
        bulletin:
          $ref: "#/components/schemas/Bulletin"
        event:
          $ref: "#/components/schemas/LearningEventDetails"
        replyBy:
          type: string
          format: date
        agencies:
          type: array
          items:
            $ref: "#/components/schemas/AgencySharing"
          description: All of them for a full reader, and otherwise only the caller's own.
    Bulletin:
      type: object
      additionalProperties: false
      required:
      - sent
      - edition
      - editionNote
      - summary
      - themes
      - files
      properties:
        sent:
          type: string
          format: date
        edition:
          type: integer
        editionNote:
          type: string
        summary:
          type: string
        themes:
          type: array
          items:
            type: string
        files:
          type: integer
          description: How many files it has.
    LearningEventDetails:
      type: object
      additionalProperties: false
      required:
      - startsAt
      - venue
      - stage
      properties:
        startsAt:
          $ref: "#/components/schemas/When"
        venue:
          type: string
        stage:
          type: string
          enum:
          - planned
          - held
          - cancelled
    AgencySharing:
      type: object
      additionalProperties: false
      required:
      - agency
      - name
      - awaited
      - absent
      - hasContact
      properties:
        agency:
          type: string
        name:
          type: string
        awaited:
          type: boolean
        absent:
          type: boolean
        hasContact:
          type: boolean
        attendee:
          type: string
        role:
          type: string
          enum:
          - manager
          - auditor
          - lead-practitioner
          - other
        briefedOn:
          type: string
          format: date
        briefed:
          type: string
    LearningEntry:
      oneOf:
      - $ref: "#/components/schemas/RecordFinding"
      - $ref: "#/components/schemas/ClassifyFinding"
      - $ref: "#/components/schemas/ClassifyRecommendation"
      - $ref: "#/components/schemas/ArrangeLearningEvent"
      - $ref: "#/components/schemas/CancelLearningEvent"
      - $ref: "#/components/schemas/RecordEventAttendance"
      - $ref: "#/components/schemas/LinkFindings"
      - $ref: "#/components/schemas/AddParticipants"
      - $ref: "#/components/schemas/SendSurvey"
      - $ref: "#/components/schemas/RemoveSurveyComment"
      discriminator:
        propertyName: do
        mapping:
          record-finding: "#/components/schemas/RecordFinding"
          classify-finding: "#/components/schemas/ClassifyFinding"
          classify-recommendation: "#/components/schemas/ClassifyRecommendation"
          arrange-learning-event: "#/components/schemas/ArrangeLearningEvent"
          cancel-learning-event: "#/components/schemas/CancelLearningEvent"
          record-event-attendance: "#/components/schemas/RecordEventAttendance"
          link-findings: "#/components/schemas/LinkFindings"
          add-participants: "#/components/schemas/AddParticipants"
          send-survey: "#/components/schemas/SendSurvey"
          remove-survey-comment: "#/components/schemas/RemoveSurveyComment"
    RecordFinding:
      type: object
      description: Records a finding with at least one theme.
      required:
      - do
      - review
      - text
      - themes
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - record-finding
        review:
          type: string
          maxLength: 200
        text:
          type: string
          maxLength: 2000
        themes:
          type: array
          items:
            type: string
            maxLength: 200
        goodPractice:
          type: boolean
        repeated:
          type: boolean
        shared:
          type: boolean
          description: Lets the whole partnership read it. Only the business unit can change this.
        addressedBy:
          type: array
          items:
            type: string
            maxLength: 200
          description: The ids of recommendations and actions of the review.
        namesChecked:
          type: boolean
          description: Stands in for `matchReason` before version 2026-12-30, unless the installation is strict.
    ClassifyFinding:
      type: object
      description: Replaces everything about a finding except its text.
      required:
      - do
      - review
      - finding
      - themes
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - classify-finding
        review:
          type: string
          maxLength: 200
        finding:
          type: string
          maxLength: 200
        themes:
          type: array
          items:
            type: string
            maxLength: 200
        goodPractice:
          type: boolean
        repeated:
          type: boolean
        shared:
          type: boolean
          description: Lets the whole partnership read it. Only the business unit can change this.
        addressedBy:
          type: array
          items:
            type: string
            maxLength: 200
          description: The ids of recommendations and actions of the review.
    ClassifyRecommendation:
      type: object
      description: Replaces the themes of a recommendation.
      required:
      - do
      - review
      - recommendation
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - classify-recommendation
        review:
          type: string
          maxLength: 200
        recommendation:
          type: string
          maxLength: 200
        themes:
          type: array
          items:
            type: string
            maxLength: 200
    ArrangeLearningEvent:
      type: object
      description: Invites agencies, or changes the `event` named.
      required:
      - do
      - review
      - title
      - venue
      - startsAt
      - agencies
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - arrange-learning-event
        review:
          type: string
          maxLength: 200
        event:
          type: string
          maxLength: 200
        title:
          type: string
          maxLength: 200
        venue:
          type: string
          maxLength: 2000
        startsAt:
          $ref: "#/components/schemas/GivenWhen"
        agencies:
          type: array
          items:
            type: string
            maxLength: 200
        namesChecked:
          type: boolean
          description: Stands in for `matchReason` before version 2026-12-30, unless the installation is strict.
    CancelLearningEvent:
      type: object
      description: Cancels an event that has not been held.
      required:
      - do
      - review
      - event
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - cancel-learning-event
        review:
          type: string
          maxLength: 200
        event:
          type: string
          maxLength: 200
    RecordEventAttendance:
      type: object
      description: Records the agencies that came, and completes the step that holds the event.
      required:
      - do
      - review
      - event
      - attended
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - record-event-attendance
        review:
          type: string
          maxLength: 200
        event:
          type: string
          maxLength: 200
        attended:
          type: array
          items:
            type: string
            maxLength: 200
    LinkFindings:
      type: object
      description: Replaces the findings that a course teaches, except any that the caller cannot see.
      required:
      - do
      - review
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - link-findings
        review:
          type: string
          maxLength: 200
        findings:
          type: array
          items:
            type: string
            maxLength: 200
    AddParticipants:
      type: object
      description: Adds people to a course. A repeated address counts once.
      required:
      - do
      - review
      - list
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - add-participants
        review:
          type: string
          maxLength: 200
        list:
          type: string
          description: 'One line for each person: name, email address and optionally the address of their manager. If there is a line of headings, the columns follow it.'
    SendSurvey:
      type: object
      description: Sends a survey and completes its step, or reminds those who have not replied.
      required:
      - do
      - review
      - audience
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - send-survey
        review:
          type: string
          maxLength: 200
        audience:
          type: string
          enum:
          - participants
          - managers
        why:
          type: string
          description: The reason for not following a rule.
    RemoveSurveyComment:
      type: object
      description: Deletes a comment. Only for the business unit.
      required:
      - do
      - review
      - audience
      - comment
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - remove-survey-comment
        review:
          type: string
          maxLength: 200
        audience:
          type: string
          enum:
          - participants
          - managers
        comment:
          type: string
          maxLength: 200
    SharingEntry:
      oneOf:
      - $ref: "#/components/schemas/NameAttendee"
      - $ref: "#/components/schemas/ConfirmShared"
      - $ref: "#/components/schemas/RemindToShare"
      discriminator:
        propertyName: do
        mapping:
          name-attendee: "#/components/schemas/NameAttendee"
          confirm-shared: "#/components/schemas/ConfirmShared"
          remind-to-share: "#/components/schemas/RemindToShare"
    NameAttendee:
      type: object
      description: Says who will attend a learning event.
      required:
      - do
      - agency
      - name
      - role
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - name-attendee
        agency:
          type: string
          maxLength: 200
        name:
          type: string
          maxLength: 200
        role:
          type: string
          enum:
          - manager
          - auditor
          - lead-practitioner
          - other
    ConfirmShared:
      type: object
      description: Confirms which staff were briefed, and when.
      required:
      - do
      - agency
      - "on"
      - briefed
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - confirm-shared
        agency:
          type: string
          maxLength: 200
        "on":
          type: string
          format: date
        briefed:
          type: string
          maxLength: 2000
    RemindToShare:
      type: object
      description: Emails the agencies that have not answered, at most once a day.
      required:
      - do
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - remind-to-share
    ReturnChange:
      oneOf:
      - $ref: "#/components/schemas/AskForMoreTime"
      - $ref: "#/components/schemas/ProposeColleague"
      - $ref: "#/components/schemas/AgreeReturnProposal"
      - $ref: "#/components/schemas/DeclineReturnProposal"
      - $ref: "#/components/schemas/ChangeReturnDueDate"
      - $ref: "#/components/schemas/ChangeReturnContact"
      - $ref: "#/components/schemas/RecordNilReturn"
      - $ref: "#/components/schemas/CloseReturn"
      - $ref: "#/components/schemas/RestrictReturn"
      discriminator:
        propertyName: do
        mapping:
          ask-for-more-time: "#/components/schemas/AskForMoreTime"
          propose-colleague: "#/components/schemas/ProposeColleague"
          agree: "#/components/schemas/AgreeReturnProposal"
          decline: "#/components/schemas/DeclineReturnProposal"
          change-due-date: "#/components/schemas/ChangeReturnDueDate"
          change-contact: "#/components/schemas/ChangeReturnContact"
          record-nil-return: "#/components/schemas/RecordNilReturn"
          close: "#/components/schemas/CloseReturn"
          restrict: "#/components/schemas/RestrictReturn"
    AskForMoreTime:
      type: object
      description: The agency asks for a later due date.
      required:
      - do
      - until
      - reason
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - ask-for-more-time
        until:
          $ref: "#/components/schemas/GivenDay"
        reason:
          type: string
          maxLength: 20000
        matchReason:
          type: string
          maxLength: 20000
          description: Why words that may identify a person can be shared.
    ProposeColleague:
      type: object
      description: The agency proposes another contact, who need not have an account.
      required:
      - do
      - contact
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - propose-colleague
        contact:
          $ref: "#/components/schemas/NewContact"
        reason:
          type: string
          maxLength: 20000
        matchReason:
          type: string
          maxLength: 20000
          description: Why words that may identify a person can be shared.
    AgreeReturnProposal:
      type: object
      description: Agrees to a proposal and carries it out. `until` gives a date other than the one asked for.
      required:
      - do
      - place
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - agree
        place:
          type: integer
          format: int64
          description: The proposal's sequence number.
        until:
          $ref: "#/components/schemas/GivenDay"
        reason:
          type: string
          maxLength: 20000
        matchReason:
          type: string
          maxLength: 20000
          description: Why words that may identify a person can be shared.
    DeclineReturnProposal:
      type: object
      description: Declines a proposal.
      required:
      - do
      - place
      - reason
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - decline
        place:
          type: integer
          format: int64
          description: The proposal's sequence number.
        reason:
          type: string
          maxLength: 20000
        matchReason:
          type: string
          maxLength: 20000
          description: Why words that may identify a person can be shared.
    ChangeReturnDueDate:
      type: object
      description: Gives the agency its own due date.
      required:
      - do
      - until
      - reason
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - change-due-date
        until:
          $ref: "#/components/schemas/GivenDay"
        reason:
          type: string
          maxLength: 20000
        matchReason:
          type: string
          maxLength: 20000
          description: Why words that may identify a person can be shared.
    ChangeReturnContact:
      type: object
      description: Names either a known `person` or a new `contact`, and sends them the request.
      required:
      - do
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - change-contact
        person:
          type: string
          maxLength: 80
        contact:
          $ref: "#/components/schemas/NewContact"
        matchReason:
          type: string
          maxLength: 20000
          description: Why words that may identify a person can be shared.
    RecordNilReturn:
      type: object
      description: Records a nil return that was given by telephone.
      required:
      - do
      - answer
      - givenBy
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - record-nil-return
        answer:
          type: string
          maxLength: 200
        givenBy:
          type: string
          maxLength: 200
        matchReason:
          type: string
          maxLength: 20000
          description: Why words that may identify a person can be shared.
    ReturnUpload:
      type: object
      additionalProperties: false
      required:
      - upload
      - name
      - fileOnly
      - answers
      - doubts
      - otherText
      - warnings
      properties:
        upload:
          type: string
          description: Names the file when saving it, for this caller and this return only.
        name:
          type: string
        fileOnly:
          type: boolean
          description: Whether the file is not a form from which answers can be read.
        sender:
          type: string
          description: The name written on the form.
        answer:
          type: string
          description: The type of return on the form, or the first if it gives none. Absent if it is unclear.
        answers:
          type: object
          additionalProperties: {}
          description: The answers and events that could be read, by question.
        doubts:
          type: array
          items:
            $ref: "#/components/schemas/ReturnUploadDoubt"
        otherText:
          type: array
          items:
            type: string
          description: Text that answers no question, and stays only in the file.
        warnings:
          type: array
          items:
            type: string
    ReturnUploadDoubt:
      type: object
      additionalProperties: false
      required:
      - question
      - written
      - leftOut
      - message
      properties:
        question:
          type: string
          description: The question's id, or `@answer` for the type of return.
        written:
          type: object
          additionalProperties:
            type: string
          description: The text in the file, by question or by column of the chronology.
        leftOut:
          type: boolean
          description: Whether it is missing from `answers`.
        message:
          type: string
    UploadedReturn:
      type: object
      additionalProperties: false
      required:
      - upload
      properties:
        upload:
          type: string
          maxLength: 2000
          description: From `uploadReturn`.
        sender:
          type: string
          maxLength: 200
          description: Who sent it. Required of the business unit, and not given by the agency.
        received:
          type: string
          format: date
          description: When the business unit received it. The default is today.
        answer:
          type: string
          description: The type of return. The default is the first that the policy lists.
        answers:
          type: object
          additionalProperties: true
          description: The `answers` from `uploadReturn`, with any corrections. Only these are recorded.
        restrictedQuestions:
          type: array
          items:
            type: string
          description: Restricting an answer also restricts the file.
        restrictFile:
          type: boolean
        manager:
          type: string
          description: The colleague who is to approve it, if the policy needs that.
        why:
          type: string
          description: The reason for not following the procedure.
        matchReason:
          type: string
          description: In a matter, why text that may identify someone can be shared.
    CloseReturn:
      type: object
      description: Stops waiting for the return. Withdraw the entry to reopen it.
      required:
      - do
      - reason
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - close
        reason:
          type: string
          maxLength: 20000
        matchReason:
          type: string
          maxLength: 20000
          description: Why words that may identify a person can be shared.
    RestrictReturn:
      type: object
      description: Sets which answers and files are restricted, in place of any that were.
      required:
      - do
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - restrict
        questions:
          type: array
          maxItems: 100
          items:
            type: string
            maxLength: 200
        files:
          type: array
          items:
            type: object
            required:
            - place
            additionalProperties: false
            properties:
              place:
                type: integer
                format: int64
        matchReason:
          type: string
          maxLength: 20000
          description: Why words that may identify a person can be shared.
    CaseReturns:
      type: object
      additionalProperties: false
      required:
      - returns
      properties:
        returns:
          type: array
          items:
            $ref: "#/components/schemas/AgencyReturnStatus"
    AgencyReturnStatus:
      type: object
      additionalProperties: false
      required:
      - review
      - step
      - agency
      - agencyName
      - status
      - outstanding
      - proposals
      - restrictedQuestions
      - restrictedFiles
      properties:
        review:
          type: string
        step:
          type: string
        agency:
          type: string
        agencyName:
          type: string
        status:
          type: string
          enum:
          - not-received
          - outstanding
          - not-requested
          - received
          - nil-return
          - closed
          description: "`not-received` is past its due date or the decision, and still outstanding. `closed` never came and is no longer waited for."
        outstanding:
          type: boolean
        dueBy:
          type: string
          format: date
        periodFrom:
          type: string
          format: date
        periodTo:
          type: string
          format: date
        place:
          type: integer
          format: int64
        closedBecause:
          type: string
        proposals:
          type: array
          items:
            $ref: "#/components/schemas/ReturnProposal"
          description: The agency's requests that wait for the business unit.
        restrictedQuestions:
          type: array
          items:
            type: string
          description: The questions whose answers must not be quoted or shared.
        restrictedFiles:
          type: array
          items:
            type: integer
            format: int64
          description: The sequence numbers of the entries that attached restricted files.
    ReturnProposal:
      type: object
      additionalProperties: false
      required:
      - place
      - by
      properties:
        place:
          type: integer
          format: int64
        by:
          type: string
        until:
          type: string
          format: date
        colleague:
          type: string
        address:
          type: string
        reason:
          type: string
    ChangedReturn:
      type: object
      additionalProperties: false
      properties:
        current:
          $ref: "#/components/schemas/AgencyReturnStatus"
        contact:
          $ref: "#/components/schemas/NamedReturnContact"
    NamedReturnContact:
      type: object
      additionalProperties: false
      required:
      - name
      - invited
      - emailed
      properties:
        name:
          type: string
        invited:
          type: boolean
        emailed:
          type: boolean
        link:
          $ref: "#/components/schemas/HandedLink"
    ReturnRequest:
      oneOf:
      - $ref: "#/components/schemas/RequestReturns"
      - $ref: "#/components/schemas/ChaseReturns"
      discriminator:
        propertyName: do
        mapping:
          request-returns: "#/components/schemas/RequestReturns"
          chase-returns: "#/components/schemas/ChaseReturns"
    RequestReturns:
      type: object
      description: Asks agencies for their returns. `dueBy` is for a step whose due date is set case by case.
      required:
      - do
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - request-returns
        agencies:
          type: array
          maxItems: 100
          description: Ids of agencies and organisations.
          items:
            type: string
            maxLength: 200
        organisations:
          type: array
          description: Organisations to add to the directory and ask.
          items:
            type: object
            required:
            - agency
            - name
            additionalProperties: false
            properties:
              agency:
                type: string
                maxLength: 200
              name:
                type: string
                maxLength: 120
              location:
                type: string
                maxLength: 60
              mailbox:
                type: string
                maxLength: 200
              telephone:
                type: string
                maxLength: 200
              contact:
                $ref: "#/components/schemas/NewContact"
        contacts:
          type: array
          description: Known people to set as contacts for this case.
          items:
            type: object
            required:
            - agency
            - person
            additionalProperties: false
            properties:
              agency:
                type: string
                maxLength: 200
              person:
                type: string
                maxLength: 80
        newContacts:
          type: array
          description: Contacts given by email address. Anyone new to the partnership is invited.
          items:
            type: object
            required:
            - agency
            - name
            - address
            additionalProperties: false
            properties:
              agency:
                type: string
                maxLength: 200
              name:
                type: string
                maxLength: 200
              address:
                type: string
                maxLength: 200
              telephone:
                type: string
                maxLength: 200
        message:
          type: string
          maxLength: 20000
          description: Shown with the return form and never emailed.
        dueBy:
          $ref: "#/components/schemas/GivenDay"
        periodFrom:
          $ref: "#/components/schemas/GivenDay"
        periodTo:
          $ref: "#/components/schemas/GivenDay"
        deadlines:
          type: array
          description: Different due dates for individual agencies. They need `why`.
          items:
            type: object
            required:
            - agency
            - until
            additionalProperties: false
            properties:
              agency:
                type: string
                maxLength: 200
              until:
                $ref: "#/components/schemas/GivenDay"
        answers:
          $ref: "#/components/schemas/AnswerMap"
        why:
          type: string
          maxLength: 20000
        matchReason:
          type: string
          maxLength: 20000
          description: Why words that may identify a person can be shared.
    ChaseReturns:
      type: object
      description: Reminds agencies whose returns are outstanding.
      required:
      - do
      - agencies
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - chase-returns
        agencies:
          type: array
          maxItems: 100
          description: Ids of agencies and organisations.
          items:
            type: string
            maxLength: 200
        newContacts:
          type: array
          description: Contacts given by email address. Anyone new to the partnership is invited.
          items:
            type: object
            required:
            - agency
            - name
            - address
            additionalProperties: false
            properties:
              agency:
                type: string
                maxLength: 200
              name:
                type: string
                maxLength: 200
              address:
                type: string
                maxLength: 200
              telephone:
                type: string
                maxLength: 200
    RequestReceipt:
      type: object
      additionalProperties: false
      required:
      - repeated
      - emailsSent
      - waiting
      - agencies
      - links
      properties:
        repeated:
          type: boolean
          description: The idempotency key was used before, so nothing was done and the other fields are empty.
        emailsSent:
          type: boolean
          description: False without a mail server, and in a sandbox.
        waiting:
          type: boolean
          description: The step is not open yet, so the request goes out later.
        dueBy:
          type: string
          format: date
        agencies:
          type: array
          items:
            $ref: "#/components/schemas/RequestDelivery"
        links:
          type: array
          items:
            $ref: "#/components/schemas/RequestInvitation"
          description: Invitation links to pass on. They are returned only once.
    RequestDelivery:
      type: object
      additionalProperties: false
      required:
      - agency
      - name
      - reached
      - emailed
      - invited
      - contacts
      - inviteeNeedsAccess
      properties:
        agency:
          type: string
        name:
          type: string
        reached:
          type: boolean
          description: Whether any email goes to the agency.
        emailed:
          type: array
          items:
            type: string
          description: The names of those emailed the request or reminder.
        invited:
          type: array
          items:
            type: string
          description: The names of those emailed an invitation.
        mailbox:
          type: string
          description: The team mailbox, if it is emailed.
        contacts:
          type: array
          items:
            $ref: "#/components/schemas/OrganisationContact"
          description: Who can respond for the agency.
        inviteeNeedsAccess:
          type: boolean
          description: Whether an invitee must be added with `take-part` once they accept.
    RequestInvitation:
      type: object
      additionalProperties: false
      required:
      - name
      - link
      properties:
        name:
          type: string
        link:
          $ref: "#/components/schemas/HandedLink"
    AgencyMails:
      type: object
      additionalProperties: false
      required:
      - mails
      properties:
        mails:
          type: array
          items:
            $ref: "#/components/schemas/AgencyMail"
    AgencyMail:
      type: object
      additionalProperties: false
      required:
      - review
      - step
      - agency
      - last
      properties:
        review:
          type: string
        step:
          type: string
        agency:
          type: string
        last:
          type: string
          format: date-time
    Notices:
      type: object
      additionalProperties: false
      required:
      - notices
      properties:
        notices:
          type: array
          items:
            $ref: "#/components/schemas/Notice"
    Notice:
      type: object
      additionalProperties: false
      required:
      - step
      - name
      - says
      - to
      - withoutAddress
      - byHand
      - canBeSent
      properties:
        review:
          type: string
          description: Absent for a case duty.
        step:
          type: string
        name:
          type: string
          description: The step's name in the framework.
        says:
          type: string
          description: What the email says the notice is about.
        to:
          type: array
          description: The email recipients.
          items:
            $ref: "#/components/schemas/Unreached"
        withoutAddress:
          type: array
          description: Recipients who have no work email address.
          items:
            $ref: "#/components/schemas/Unreached"
        byHand:
          type: array
          items:
            type: string
          description: Other recipients, who must be notified outside the service.
        canBeSent:
          type: boolean
        sent:
          $ref: "#/components/schemas/NoticeOnItsWay"
        told:
          type: array
          description: Recipients already emailed, if others remain to be notified.
          items:
            $ref: "#/components/schemas/Unreached"
    NoticeOnItsWay:
      type: object
      description: A notice that was sent but has not reached all recipients.
      additionalProperties: false
      required:
      - since
      - waits
      - failed
      properties:
        since:
          type: string
          format: date-time
        waits:
          type: array
          description: Recipients for whom delivery is pending.
          items:
            $ref: "#/components/schemas/Unreached"
        failed:
          type: array
          description: Recipients for whom delivery failed. These need manual follow-up.
          items:
            $ref: "#/components/schemas/Unreached"
    ReferralForms:
      type: object
      additionalProperties: false
      required:
      - framework
      - agencies
      - forms
      properties:
        framework:
          type: integer
          description: The policy version.
        agencies:
          type: array
          description: The agencies on whose behalf the caller may refer.
          items:
            $ref: "#/components/schemas/StepOutcome"
        forms:
          type: array
          items:
            $ref: "#/components/schemas/ReferralForm"
    ReferralForm:
      type: object
      additionalProperties: false
      required:
      - type
      - name
      - rule
      - facts
      - answers
      properties:
        type:
          type: string
        name:
          type: string
        rule:
          $ref: "#/components/schemas/Rule"
        onlyWhen:
          $ref: "#/components/schemas/TurnsOn"
        until:
          type: string
          format: date
          description: The last day on which a referral may be received.
        facts:
          type: array
          items:
            $ref: "#/components/schemas/ReferralAsk"
        answers:
          type: array
          items:
            $ref: "#/components/schemas/ReferralAsk"
    ReferralAsk:
      type: object
      additionalProperties: false
      required:
      - ask
      - needed
      properties:
        ask:
          $ref: "#/components/schemas/Ask"
        needed:
          type: boolean
          description: Whether an answer is required when the question applies.
        onlyWhen:
          $ref: "#/components/schemas/TurnsOn"
    TurnsOn:
      type: object
      description: The condition under which an item applies.
      additionalProperties: false
      required:
      - facts
      - test
      properties:
        facts:
          type: array
          items:
            type: string
          description: The facts that the condition uses.
        test:
          $ref: "#/components/schemas/Finding"
    ReviewUnderWay:
      type: object
      required:
      - type
      - agency
      - received
      additionalProperties: false
      properties:
        type:
          type: string
          maxLength: 200
          description: The id of the review type that it began as.
        agency:
          type: string
          maxLength: 200
          description: The id of the referring agency.
        received:
          type: string
          format: date
          description: When the referral was received.
        ownReference:
          type: string
          maxLength: 200
        facts:
          $ref: "#/components/schemas/AnswerMap"
        answers:
          $ref: "#/components/schemas/AnswerMap"
        subject:
          $ref: "#/components/schemas/FamilyDetails"
        relatives:
          type: array
          maxItems: 60
          items:
            $ref: "#/components/schemas/ReferredRelative"
        steps:
          type: array
          items:
            $ref: "#/components/schemas/PastStep"
        finishedStages:
          type: array
          description: The stages whose other steps were done. It covers those that do not need a date.
          items:
            type: string
            maxLength: 200
        continues:
          type: string
          maxLength: 200
          description: The id of the imported review that it continues.
    PastStep:
      type: object
      required:
      - step
      - date
      additionalProperties: false
      properties:
        step:
          type: string
          maxLength: 200
        ofCase:
          type: boolean
          description: Whether it is a duty of the case as a whole.
        date:
          type: string
          format: date
        outcome:
          type: string
          maxLength: 200
        appointed:
          type: string
          maxLength: 200
          description: The reviewer's name, for the step that appoints one.
        answers:
          $ref: "#/components/schemas/AnswerMap"
    UnderWayPreview:
      type: object
      additionalProperties: false
      required:
      - refusals
      - due
      - facts
      - steps
      properties:
        refusals:
          type: array
          items:
            $ref: "#/components/schemas/Reason"
        due:
          type: array
          items:
            $ref: "#/components/schemas/Due"
        facts:
          type: array
          items:
            type: string
          description: The facts that identify the case, or that a deadline or branch depends on.
        steps:
          type: array
          items:
            $ref: "#/components/schemas/UnderWayStep"
    UnderWayStep:
      type: object
      additionalProperties: false
      required:
      - step
      - ofCase
      - name
      - stage
      - needsDate
      - outcomes
      - questions
      properties:
        step:
          type: string
        ofCase:
          type: boolean
        name:
          type: string
        stage:
          type: string
        needsDate:
          type: boolean
        outcomes:
          type: array
          items:
            type: string
        questions:
          type: array
          items:
            type: string
    AccessRequest:
      type: object
      required:
      - reference
      - reason
      additionalProperties: false
      properties:
        reference:
          type: string
          maxLength: 200
        reason:
          type: string
          maxLength: 20000
    AccessAsked:
      type: object
      additionalProperties: false
      required:
      - says
      properties:
        says:
          type: string
    AccessSaid:
      type: object
      additionalProperties: false
      required:
      - reference
      - open
      properties:
        reference:
          type: string
        open:
          type: boolean
          description: Whether the caller still has access to the case.
    Access:
      type: object
      additionalProperties: false
      required:
      - reference
      - title
      - readers
      - requests
      - excluded
      - answers
      - declares
      - agencies
      properties:
        reference:
          type: string
        title:
          type: string
        readers:
          type: array
          items:
            $ref: "#/components/schemas/AccessReader"
        requests:
          type: array
          items:
            $ref: "#/components/schemas/AccessWaiting"
        excluded:
          type: array
          items:
            $ref: "#/components/schemas/AccessExcluded"
        answers:
          type: boolean
          description: Whether the caller handles access requests.
        declares:
          type: boolean
          description: Whether the caller may declare conflicts of interest for others.
        agencies:
          type: array
          items:
            $ref: "#/components/schemas/AccessAgency"
          description: |
            The representatives of each agency involved in the case. An agency contact sees only their own agency.
    AccessAgency:
      type: object
      additionalProperties: false
      required:
      - agency
      - name
      - people
      - standIns
      properties:
        agency:
          type: string
        name:
          type: string
        people:
          type: array
          items:
            $ref: "#/components/schemas/AccessNamed"
          description: The named representatives, with the contact first.
        standIns:
          type: array
          items:
            $ref: "#/components/schemas/AccessNamed"
          description: The people who act for the agency while it has no contact.
    AccessNamed:
      type: object
      additionalProperties: false
      required:
      - person
      - name
      - capacity
      - contact
      properties:
        person:
          type: string
        name:
          type: string
        capacity:
          type: string
        contact:
          type: boolean
        telephone:
          type: string
          description: Business unit only.
        coveredBy:
          type: string
          description: Who covers for them today.
        coveredUntil:
          type: string
          format: date
          description: The last day of the cover.
    AccessReader:
      type: object
      additionalProperties: false
      required:
      - person
      - name
      - capacity
      - grounds
      properties:
        person:
          type: string
        name:
          type: string
        capacity:
          type: string
        grounds:
          type: array
          items:
            type: string
          description: The reasons for access, as text.
        until:
          type: string
          format: date
          description: The last day of access granted on request.
    AccessWaiting:
      type: object
      additionalProperties: false
      required:
      - person
      - name
      - capacity
      - asked
      properties:
        person:
          type: string
        name:
          type: string
        capacity:
          type: string
        reason:
          type: string
        asked:
          $ref: "#/components/schemas/When"
    AccessExcluded:
      type: object
      additionalProperties: false
      required:
      - person
      - name
      - since
      properties:
        person:
          type: string
        name:
          type: string
        since:
          $ref: "#/components/schemas/When"
    Cases:
      type: object
      additionalProperties: false
      required:
      - cases
      - page
      - pages
      - total
      - mark
      properties:
        cases:
          type: array
          items:
            $ref: "#/components/schemas/CaseRow"
        page:
          type: integer
        pages:
          type: integer
        total:
          type: integer
          format: int64
        mark:
          type: string
          description: The change feed cursor. Send it as `since` to get the changes after this response.
        more:
          type: boolean
          description: 'With `since`: whether more changes are available now.'
    ToRefer:
      type: object
      additionalProperties: false
      properties:
        facts:
          $ref: "#/components/schemas/AnswerMap"
        relatives:
          type: array
          maxItems: 60
          items:
            $ref: "#/components/schemas/ReferredRelative"
    FoundCases:
      type: object
      additionalProperties: false
      required:
      - cases
      properties:
        cases:
          type: array
          items:
            $ref: "#/components/schemas/FoundCase"
        meetings:
          type: array
          items:
            $ref: "#/components/schemas/FoundMeeting"
          description: Meetings whose general notes or file names match.
        referrals:
          type: array
          items:
            $ref: "#/components/schemas/FoundReferral"
          description: Waiting and declined public referrals that match, if you may read them. They are not cases.
        paging:
          $ref: "#/components/schemas/SearchPaging"
        notSearched:
          type: array
          items:
            type: string
          description: A description of what the search excludes. Empty for a look-up by reference.
    FoundReferral:
      type: object
      additionalProperties: false
      required:
      - reference
      - received
      - declined
      properties:
        reference:
          type: string
        received:
          type: string
          format: date-time
        declined:
          type: boolean
          description: Whether it was declined. Otherwise it is waiting.
    SearchPaging:
      type: object
      description: Absent when all results are returned at once.
      additionalProperties: false
      required:
      - page
      - pages
      - totalCases
      - totalMeetings
      - more
      properties:
        page:
          type: integer
        pages:
          type: integer
        totalCases:
          type: integer
          format: int64
        totalMeetings:
          type: integer
          format: int64
        more:
          type: boolean
          description: Whether more cases match than were counted. At least 1,000 are counted.
    FoundCase:
      type: object
      additionalProperties: false
      required:
      - reference
      - received
      properties:
        reference:
          type: string
        received:
          $ref: "#/components/schemas/When"
        initials:
          type: string
          description: The initials of the case's subject.
        place:
          type: integer
          format: int64
          description: The sequence number of the matching entry. Absent for a match on reference or name.
        entry:
          type: string
          description: A description of that entry.
        foundIn:
          type: string
          enum:
          - name
          - entry
          - minutes
          - note
          description: Where the text was found.
    CaseRow:
      type: object
      additionalProperties: false
      required:
      - reference
      - title
      - reviewType
      - status
      - received
      - reviews
      properties:
        reference:
          type: string
        title:
          type: string
        reviewType:
          type: string
        status:
          type: string
          description: open, concluded, passed-on (to another area) or opened-by-mistake.
        received:
          $ref: "#/components/schemas/When"
        nextDue:
          type: string
          format: date-time
        reviews:
          type: array
          items:
            $ref: "#/components/schemas/ReviewSummary"
          description: The reviews whose progress the caller may see.
    ReviewSummary:
      type: object
      additionalProperties: false
      required:
      - review
      - type
      - typeName
      - completed
      - returnsRequested
      - returnsReceived
      properties:
        review:
          type: string
        type:
          type: string
        typeName:
          type: string
        completed:
          type: boolean
        stage:
          type: string
          description: Absent if the review is completed or its framework has no stages.
        outcome:
          type: string
          description: The id of the option that was decided.
        outcomeLabel:
          type: string
        returnsRequested:
          type: integer
          description: The number of agencies in the latest request for returns.
        returnsReceived:
          type: integer
        phase:
          type: string
          description: What the review has become, such as a practice review that is being drafted.
        delay:
          $ref: "#/components/schemas/Delay"
    OpenBusiness:
      type: object
      additionalProperties: false
      required:
      - groups
      - canAdd
      properties:
        groups:
          type: array
          items:
            $ref: "#/components/schemas/BusinessGroup"
        canAdd:
          type: array
          items:
            $ref: "#/components/schemas/StartableBusiness"
    BusinessGroup:
      type: object
      additionalProperties: false
      required:
      - id
      - name
      - holders
      - items
      properties:
        id:
          type: string
        name:
          type: string
        holders:
          type: array
          items:
            type: string
          description: The names of those who hold the role. Empty for a body.
        nextMeeting:
          $ref: "#/components/schemas/BusinessGroupMeeting"
        meetBy:
          type: string
          format: date
          description: When the policy next requires a meeting, if none is booked.
        items:
          type: array
          items:
            $ref: "#/components/schemas/OpenBusinessItem"
    BusinessGroupMeeting:
      type: object
      additionalProperties: false
      required:
      - id
      - startsAt
      properties:
        id:
          type: string
        startsAt:
          $ref: "#/components/schemas/When"
    OpenBusinessItem:
      type: object
      additionalProperties: false
      required:
      - title
      - detail
      - overdue
      properties:
        reference:
          type: string
          description: Present for a matter.
        duty:
          type: string
          description: Present for a recurring task.
        item:
          type: string
          description: Present for an item passed to the group. Its content is in the body's upcoming business.
        title:
          type: string
        detail:
          type: string
        due:
          type: string
          format: date
        overdue:
          type: boolean
        toDecideOn:
          type: string
          format: date
    StartableBusiness:
      type: object
      additionalProperties: false
      required:
      - group
      - type
      - name
      - matter
      properties:
        group:
          type: string
        type:
          type: string
        name:
          type: string
        matter:
          type: boolean
          description: Whether it is opened in a register, rather than referred as a case.
    GroupRecords:
      type: object
      additionalProperties: false
      required:
      - group
      - registers
      - minutes
      - duties
      properties:
        group:
          $ref: "#/components/schemas/BusinessGroup"
        registers:
          type: array
          items:
            type: string
          description: The ids of its registers that hold something.
        minutes:
          type: array
          items:
            $ref: "#/components/schemas/BusinessGroupMeeting"
          description: The meetings that have confirmed minutes, newest first.
        duties:
          type: array
          items:
            type: string
    Registers:
      type: object
      additionalProperties: false
      required:
      - registers
      properties:
        registers:
          type: array
          items:
            $ref: "#/components/schemas/RegisterSummary"
    RegisterSummary:
      type: object
      additionalProperties: false
      required:
      - type
      - typeName
      - name
      - prefix
      - mayOpen
      - open
      - total
      - asks
      properties:
        type:
          type: string
        typeName:
          type: string
        name:
          type: string
        prefix:
          type: string
        mayOpen:
          type: boolean
        open:
          type: integer
          description: How many have a step outstanding.
        total:
          type: integer
        asks:
          type: array
          items:
            $ref: "#/components/schemas/Ask"
    Register:
      type: object
      additionalProperties: false
      required:
      - type
      - name
      - columns
      - matters
      properties:
        type:
          type: string
        name:
          type: string
        columns:
          type: array
          items:
            type: string
          description: The ids of the questions that the register page shows.
        matters:
          type: array
          items:
            $ref: "#/components/schemas/Matter"
    Matter:
      type: object
      additionalProperties: false
      required:
      - reference
      - title
      - opened
      - open
      - status
      - answers
      - scores
      - openActions
      properties:
        reference:
          type: string
        title:
          type: string
        opened:
          type: string
          format: date
        open:
          type: boolean
        status:
          type: string
        answers:
          type: array
          items:
            $ref: "#/components/schemas/Fact"
        scores:
          type: array
          items:
            $ref: "#/components/schemas/MatterScore"
        direction:
          type: string
          enum:
          - up
          - down
          - unchanged
          description: Absent until it has been scored twice.
        nextTask:
          type: string
        nextDue:
          type: string
          format: date
        openActions:
          type: integer
    MatterScore:
      type: object
      additionalProperties: false
      required:
      - score
      - day
      properties:
        score:
          type: integer
        day:
          type: string
          format: date
    NewMatter:
      type: object
      required:
      - answers
      additionalProperties: false
      properties:
        answers:
          $ref: "#/components/schemas/AnswerMap"
        basis:
          $ref: "#/components/schemas/Basis"
        happened:
          $ref: "#/components/schemas/GivenWhen"
        why:
          type: string
          maxLength: 20000
    Referrer:
      type: object
      description: The person who is referring. These become the answers `referred-by-name` and so on.
      additionalProperties: false
      properties:
        name:
          type: string
          maxLength: 200
        organisation:
          type: string
          maxLength: 200
        email:
          type: string
          maxLength: 200
        telephone:
          type: string
          maxLength: 200
    PublicReferralEntry:
      type: object
      required:
      - type
      - referrer
      additionalProperties: false
      properties:
        type:
          type: string
          maxLength: 200
        agency:
          type: string
          maxLength: 200
          description: Leave it out and give `referrer.organisation` if it is not listed.
        referrer:
          $ref: "#/components/schemas/Referrer"
        facts:
          $ref: "#/components/schemas/AnswerMap"
        subject:
          $ref: "#/components/schemas/FamilyDetails"
        relatives:
          type: array
          maxItems: 60
          items:
            $ref: "#/components/schemas/ReferredRelative"
        answers:
          $ref: "#/components/schemas/AnswerMap"
        files:
          type: array
          maxItems: 5
          items:
            type: object
            required:
            - name
            - content
            additionalProperties: false
            properties:
              name:
                type: string
                maxLength: 200
              content:
                type: string
                format: byte
                maxLength: 2097152
    PublicReferralsEntry:
      type: object
      description: Give either `turn` or `decline`.
      additionalProperties: false
      properties:
        turn:
          type: string
          enum:
          - "on"
          - "off"
        decline:
          type: object
          description: If one of the referrals has already been decided, none is declined.
          required:
          - referrals
          - reason
          additionalProperties: false
          properties:
            referrals:
              type: array
              minItems: 1
              items:
                type: string
                maxLength: 200
            reason:
              type: string
    PublicReferralAction:
      type: object
      required:
      - do
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - accept
          - accept-led-elsewhere
          - add-to-case
          - decline
          - declare-conflict
          - end-conflict
          - place-hold
          - lift-hold
          - erase
        person:
          type: string
          maxLength: 200
          description: 'For `declare-conflict` and `end-conflict`: the id of the person.'
        agency:
          type: string
          maxLength: 200
          description: 'For `accept`: replaces the agency that the referrer gave.'
        unlisted:
          type: boolean
          description: 'For `accept`: records the referrer under no agency.'
        why:
          type: string
          maxLength: 20000
          description: 'For `accept`: the reason for departing from a rule.'
        type:
          type: string
          maxLength: 200
          description: 'For `accept-led-elsewhere`: a type of review that another area leads.'
        answers:
          $ref: "#/components/schemas/AnswerMap"
        case:
          type: string
          maxLength: 200
          description: 'For `add-to-case`: the case reference.'
        people:
          type: array
          description: For `add-to-case`. Anyone who is not listed stays in the referral and is left out of the family.
          items:
            type: object
            required:
            - person
            - as
            additionalProperties: false
            properties:
              person:
                type: string
                maxLength: 200
                description: "`person-0` is the person referred, and `person-1` is under the heading Person 1."
              as:
                type: string
                enum:
                - existing
                - relative
                - subject
                - left-out
              member:
                type: string
                maxLength: 200
                description: 'For `existing`: their id in the family. For someone new: whose relative they are, if not as the referral says.'
              relationship:
                type: string
                maxLength: 200
                description: 'For someone new: replaces the relationship that the referrer gave.'
        warnings:
          type: array
          description: For `add-to-case`. Earlier warnings stay in place.
          items:
            type: object
            required:
            - person
            additionalProperties: false
            properties:
              person:
                type: string
                maxLength: 200
                description: An id in the family, or one from `people`.
              doNotContact:
                type: boolean
              safetyWarning:
                type: string
                maxLength: 20000
        reason:
          type: string
          maxLength: 20000
          description: Required to decline, to erase, and to place or lift a hold.
        confirm:
          type: string
          enum:
          - cannot be undone
          description: Required for `erase`.
    PublicReferralReceipt:
      type: object
      additionalProperties: false
      required:
      - reference
      - received
      - repeat
      properties:
        reference:
          type: string
        received:
          type: string
          format: date-time
        repeat:
          type: boolean
    PublicReferral:
      type: object
      additionalProperties: false
      required:
      - referral
      - answers
      - files
      - warnings
      - namedMembers
      - conflicts
      properties:
        referral:
          $ref: "#/components/schemas/PublicReferralSummary"
        answers:
          type: array
          items:
            $ref: "#/components/schemas/PublicReferralAnswer"
        files:
          type: array
          items:
            $ref: "#/components/schemas/PublicReferralFile"
        reason:
          type: string
        caseReference:
          type: string
        warnings:
          type: array
          items:
            type: string
          description: The policy's warnings, while the caller can accept it. They do not prevent acceptance.
        namedMembers:
          type: array
          items:
            type: string
          description: The ids of the members whom it seems to name, and for whom no conflict is recorded.
        conflicts:
          type: array
          items:
            type: string
          description: The ids of the members whose conflict of interest is recorded on the referral itself.
    PublicReferrals:
      type: object
      additionalProperties: false
      required:
      - "on"
      - referrals
      - page
      - pages
      - total
      properties:
        "on":
          type: boolean
        referrals:
          type: array
          items:
            $ref: "#/components/schemas/PublicReferralSummary"
        page:
          type: integer
        pages:
          type: integer
        total:
          type: integer
          format: int64
    PublicReferralSummary:
      type: object
      additionalProperties: false
      required:
      - reference
      - type
      - received
      - state
      - held
      properties:
        reference:
          type: string
        type:
          type: string
        received:
          type: string
          format: date-time
        state:
          type: string
          enum:
          - waiting
          - accepted
          - declined
          - erased
        decided:
          type: string
          format: date-time
        decidedBy:
          type: string
        held:
          type: boolean
        keptUntil:
          type: string
          format: date
    PublicReferralAnswer:
      type: object
      additionalProperties: false
      required:
      - heading
      - question
      - answer
      properties:
        heading:
          type: string
        question:
          type: string
        answer:
          type: string
    CaseReferrals:
      type: object
      additionalProperties: false
      required:
      - referrals
      properties:
        referrals:
          type: array
          items:
            $ref: "#/components/schemas/CaseReferral"
    CaseReferral:
      type: object
      additionalProperties: false
      required:
      - place
      - openedReview
      - from
      - received
      - withheld
      - answers
      properties:
        place:
          type: integer
          format: int64
        review:
          type: string
        openedReview:
          type: boolean
        from:
          type: string
        received:
          type: string
          format: date
        withheld:
          type: boolean
        answers:
          type: array
          items:
            $ref: "#/components/schemas/PublicReferralAnswer"
    PublicReferralFile:
      type: object
      additionalProperties: false
      required:
      - id
      - name
      - length
      - state
      properties:
        id:
          type: string
        name:
          type: string
        length:
          type: integer
          format: int64
        state:
          type: string
          enum:
          - opens
          - being-checked
          - harmful
          - erased
    Referral:
      type: object
      required:
      - type
      - agency
      additionalProperties: false
      properties:
        type:
          type: string
          maxLength: 200
          description: The id of a review type in the framework.
        agency:
          type: string
          maxLength: 200
          description: The id of the referring agency. For one that is not listed, the business unit sends an empty string and `referrer.organisation`.
        referrer:
          $ref: "#/components/schemas/Referrer"
        facts:
          $ref: "#/components/schemas/AnswerMap"
        subject:
          $ref: "#/components/schemas/FamilyDetails"
        relatives:
          type: array
          maxItems: 60
          description: The family and household. They get ids in order, from `relative-1`, and each may be related to an earlier one.
          items:
            $ref: "#/components/schemas/ReferredRelative"
        answers:
          $ref: "#/components/schemas/AnswerMap"
        basis:
          $ref: "#/components/schemas/Basis"
        happened:
          $ref: "#/components/schemas/GivenWhen"
        why:
          type: string
          maxLength: 20000
    CaseEntry:
      description: A case operation, selected by `do`.
      oneOf:
      - $ref: "#/components/schemas/OpenReview"
      - $ref: "#/components/schemas/RecordFacts"
      - $ref: "#/components/schemas/NameAgencies"
      - $ref: "#/components/schemas/AskAgencies"
      - $ref: "#/components/schemas/RemindAgencies"
      - $ref: "#/components/schemas/SendNotice"
      - $ref: "#/components/schemas/AgreeActions"
      - $ref: "#/components/schemas/AnswerRecommendation"
      - $ref: "#/components/schemas/SetMeasure"
      - $ref: "#/components/schemas/BookImpactCheck"
      - $ref: "#/components/schemas/RecordImpact"
      - $ref: "#/components/schemas/NameFamilyContact"
      - $ref: "#/components/schemas/AddPractitioner"
      - $ref: "#/components/schemas/ChangeContactDetails"
      - $ref: "#/components/schemas/RecordContact"
      - $ref: "#/components/schemas/NoteContact"
      - $ref: "#/components/schemas/MakePromise"
      - $ref: "#/components/schemas/ClosePromise"
      - $ref: "#/components/schemas/ChangeAction"
      - $ref: "#/components/schemas/AnswerAction"
      - $ref: "#/components/schemas/RemindActions"
      - $ref: "#/components/schemas/DoStep"
      - $ref: "#/components/schemas/PlanDay"
      - $ref: "#/components/schemas/Decide"
      - $ref: "#/components/schemas/Endorse"
      - $ref: "#/components/schemas/Extend"
      - $ref: "#/components/schemas/RaiseDisagreement"
      - $ref: "#/components/schemas/EscalateDisagreement"
      - $ref: "#/components/schemas/SettleDisagreement"
      - $ref: "#/components/schemas/AddRelative"
      - $ref: "#/components/schemas/ChangeFamilyMember"
      - $ref: "#/components/schemas/RemoveRelative"
      - $ref: "#/components/schemas/RecordSubject"
      - $ref: "#/components/schemas/WithdrawSubject"
      - $ref: "#/components/schemas/RecordDeath"
      - $ref: "#/components/schemas/WithdrawDeath"
      - $ref: "#/components/schemas/NoteScrutiny"
      - $ref: "#/components/schemas/AnswerChallenge"
      - $ref: "#/components/schemas/Agree"
      - $ref: "#/components/schemas/AnswerRecord"
      - $ref: "#/components/schemas/SetAside"
      - $ref: "#/components/schemas/PassToArea"
      - $ref: "#/components/schemas/StartDelay"
      - $ref: "#/components/schemas/ReviewDelay"
      - $ref: "#/components/schemas/EndDelay"
      - $ref: "#/components/schemas/Correct"
      - $ref: "#/components/schemas/Erase"
      discriminator:
        propertyName: do
        mapping:
          open-review: "#/components/schemas/OpenReview"
          record-facts: "#/components/schemas/RecordFacts"
          name-agencies: "#/components/schemas/NameAgencies"
          ask-agencies: "#/components/schemas/AskAgencies"
          remind-agencies: "#/components/schemas/RemindAgencies"
          send-notice: "#/components/schemas/SendNotice"
          agree-actions: "#/components/schemas/AgreeActions"
          answer-recommendation: "#/components/schemas/AnswerRecommendation"
          set-measure: "#/components/schemas/SetMeasure"
          book-impact-check: "#/components/schemas/BookImpactCheck"
          record-impact: "#/components/schemas/RecordImpact"
          name-family-contact: "#/components/schemas/NameFamilyContact"
          add-practitioner: "#/components/schemas/AddPractitioner"
          change-contact-details: "#/components/schemas/ChangeContactDetails"
          record-contact: "#/components/schemas/RecordContact"
          note-contact: "#/components/schemas/NoteContact"
          make-promise: "#/components/schemas/MakePromise"
          close-promise: "#/components/schemas/ClosePromise"
          change-action: "#/components/schemas/ChangeAction"
          answer-action: "#/components/schemas/AnswerAction"
          remind-actions: "#/components/schemas/RemindActions"
          do-step: "#/components/schemas/DoStep"
          plan-day: "#/components/schemas/PlanDay"
          decide: "#/components/schemas/Decide"
          endorse: "#/components/schemas/Endorse"
          extend: "#/components/schemas/Extend"
          raise-disagreement: "#/components/schemas/RaiseDisagreement"
          escalate-disagreement: "#/components/schemas/EscalateDisagreement"
          settle-disagreement: "#/components/schemas/SettleDisagreement"
          add-relative: "#/components/schemas/AddRelative"
          change-family-member: "#/components/schemas/ChangeFamilyMember"
          remove-relative: "#/components/schemas/RemoveRelative"
          record-subject: "#/components/schemas/RecordSubject"
          withdraw-subject: "#/components/schemas/WithdrawSubject"
          record-death: "#/components/schemas/RecordDeath"
          withdraw-death: "#/components/schemas/WithdrawDeath"
          note-scrutiny: "#/components/schemas/NoteScrutiny"
          answer-challenge: "#/components/schemas/AnswerChallenge"
          agree: "#/components/schemas/Agree"
          answer-record: "#/components/schemas/AnswerRecord"
          set-aside: "#/components/schemas/SetAside"
          pass-to-area: "#/components/schemas/PassToArea"
          start-delay: "#/components/schemas/StartDelay"
          review-delay: "#/components/schemas/ReviewDelay"
          end-delay: "#/components/schemas/EndDelay"
          correct: "#/components/schemas/Correct"
          erase: "#/components/schemas/Erase"
    OpenReview:
      description: Opens another review in the case, with any additional facts.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - type
        - agency
        properties:
          do:
            type: string
            enum:
            - open-review
          type:
            type: string
            maxLength: 200
          agency:
            type: string
            maxLength: 200
            description: The id of the referring agency. For one that is not listed, the business unit sends an empty string and `referrer.organisation`.
          referrer:
            $ref: "#/components/schemas/Referrer"
          facts:
            $ref: "#/components/schemas/AnswerMap"
          answers:
            $ref: "#/components/schemas/AnswerMap"
    RecordFacts:
      description: Records facts, or that they are not known.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - facts
        properties:
          do:
            type: string
            enum:
            - record-facts
          facts:
            $ref: "#/components/schemas/AnswerMap"
    NameAgencies:
      description: Names the agencies that are asked for information.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - review
        - agencies
        properties:
          do:
            type: string
            enum:
            - name-agencies
          review:
            type: string
            maxLength: 200
          agencies:
            type: array
            minItems: 1
            uniqueItems: true
            maxItems: 100
            items:
              type: string
              maxLength: 200
    AskAgencies:
      description: |
        Requests agency returns for a step. Each new agency is added to the review and its contact is emailed. A
        different deadline requires `why`.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - review
        - step
        properties:
          do:
            type: string
            enum:
            - ask-agencies
          review:
            type: string
            maxLength: 200
          step:
            type: string
            maxLength: 200
          agencies:
            type: array
            uniqueItems: true
            maxItems: 100
            items:
              type: string
              maxLength: 200
          contacts:
            type: array
            description: The contact for each agency in this case.
            items:
              $ref: "#/components/schemas/AgencyContact"
          words:
            type: string
            maxLength: 20000
            description: Text added to the policy's questions. It is never emailed.
          days:
            type: array
            description: The due dates of agencies with a different deadline.
            items:
              $ref: "#/components/schemas/AgencyDay"
    AgencyContact:
      type: object
      required:
      - agency
      - person
      properties:
        agency:
          type: string
          maxLength: 200
        person:
          type: string
          minLength: 1
          maxLength: 80
    AgencyDay:
      type: object
      required:
      - agency
      - until
      properties:
        agency:
          type: string
          maxLength: 200
        until:
          $ref: "#/components/schemas/GivenDay"
    AgreeActions:
      description: Records a review's recommendation and its actions. Either can be omitted.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - review
        properties:
          do:
            type: string
            enum:
            - agree-actions
          review:
            type: string
            maxLength: 200
          step:
            type: string
            maxLength: 200
            description: The step that they came from, if the framework has one.
          recommendation:
            type: string
            maxLength: 200
            description: An existing recommendation.
          recommends:
            type: string
            maxLength: 20000
            description: The text of a new recommendation.
          how:
            type: string
            maxLength: 20000
            description: How practice should change. From 2026-12-26, required with `recommends` if the framework has `each says how`.
          actions:
            type: array
            items:
              $ref: "#/components/schemas/NewAction"
    AnswerRecommendation:
      description: Records the partnership's response to a recommendation. The latest applies. Business unit only.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - recommendation
        - response
        properties:
          do:
            type: string
            enum:
            - answer-recommendation
          recommendation:
            type: string
            maxLength: 200
          response:
            type: string
            enum:
            - accepted
            - not-accepted
            - met-another-way
            - superseded
          reason:
            type: string
            maxLength: 20000
            description: Required unless it is accepted.
          supersededBy:
            type: string
            maxLength: 200
            description: The recommendation that replaces it.
    SetMeasure:
      description: Adds or replaces an action's measure of success. Business unit only.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - action
        - measure
        properties:
          do:
            type: string
            enum:
            - set-measure
          action:
            type: string
            maxLength: 200
          measure:
            type: string
            maxLength: 20000
            description: How success will be measured.
    BookImpactCheck:
      description: Sets the date and method of a completed action's impact check. Business unit only.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - action
        - "on"
        - method
        properties:
          do:
            type: string
            enum:
            - book-impact-check
          action:
            type: string
            maxLength: 200
          "on":
            $ref: "#/components/schemas/GivenDay"
          method:
            type: string
            maxLength: 20000
            description: For example, an audit of ten case files.
    RecordImpact:
      description: Records whether a completed action changed practice. `too-early` needs the date of the next check. Business unit only.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - action
        - result
        - evidence
        properties:
          do:
            type: string
            enum:
            - record-impact
          action:
            type: string
            maxLength: 200
          result:
            type: string
            enum:
            - improved
            - unchanged
            - too-early
          evidence:
            type: string
            maxLength: 20000
            description: What the check found.
          next:
            $ref: "#/components/schemas/GivenDay"
    NameFamilyContact:
      description: Names the person who leads contact with the family, which gives them access to the case. Business unit only.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - person
        properties:
          do:
            type: string
            enum:
            - name-family-contact
          person:
            type: string
            minLength: 1
            maxLength: 80
    AddPractitioner:
      description: Adds a practitioner, who gains no access. Ids are given in order, from `practitioner-1`.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - details
        properties:
          do:
            type: string
            enum:
            - add-practitioner
          details:
            $ref: "#/components/schemas/PersonContactDetails"
    ChangeContactDetails:
      description: Changes the given contact details of a person, and keeps the others.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - member
        - details
        properties:
          do:
            type: string
            enum:
            - change-contact-details
          member:
            type: string
            maxLength: 200
            description: The id of a relative or practitioner, or `subject`.
          details:
            $ref: "#/components/schemas/PersonContactDetails"
    RecordContact:
      description: Records, for one person, a step that is repeated for each family member or practitioner.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - step
        - member
        - outcome
        properties:
          do:
            type: string
            enum:
            - record-contact
          review:
            type: string
            maxLength: 200
          step:
            type: string
            maxLength: 200
          member:
            type: string
            maxLength: 200
            description: The id of a relative or practitioner, or `subject`.
          outcome:
            type: string
            enum:
            - done
            - declined
            - not-reached
            - not-attempted
          note:
            type: string
            maxLength: 20000
            description: What was said or done. For `not-attempted`, the reason is required.
    NoteContact:
      description: Notes a call, visit or letter that belongs to no step.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - member
        - note
        properties:
          do:
            type: string
            enum:
            - note-contact
          member:
            type: string
            maxLength: 200
            description: The id of a relative or practitioner, or `subject`.
          note:
            type: string
            maxLength: 20000
            description: What was said or done.
    MakePromise:
      description: Records a promise to a member of the family. Ids are given in order, from `promise-1`.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - member
        - text
        - due
        properties:
          do:
            type: string
            enum:
            - make-promise
          member:
            type: string
            maxLength: 200
            description: The id of a relative or practitioner, or `subject`.
          text:
            type: string
            maxLength: 20000
            description: What was promised.
          due:
            $ref: "#/components/schemas/GivenDay"
    ClosePromise:
      description: Closes a promise to the family.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - promise
        - note
        properties:
          do:
            type: string
            enum:
            - close-promise
          promise:
            type: string
            maxLength: 200
          note:
            type: string
            maxLength: 20000
            description: What was done about it.
    PersonContactDetails:
      type: object
      description: |
        Details by id, in the same format as a case's facts. `{"notKnown": true}` clears one.

        - Family: `telephone`, `email`, `postal-address`, `preferences`, `advocate`, `language`, `safety-warning`, `date-to-avoid`.
        - Practitioners: `name` (required), `role`, `organisation`, `telephone`, `email`.
        - Both: `left-out`, the reason why no contact with them is owed.
      additionalProperties: true
    ChangeAction:
      description: Changes an action's owner or due date.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - action
        - agency
        - by
        - reason
        properties:
          do:
            type: string
            enum:
            - change-action
          action:
            type: string
            maxLength: 200
          agency:
            type: string
            maxLength: 200
          person:
            type: string
            minLength: 1
            maxLength: 80
          by:
            $ref: "#/components/schemas/GivenDay"
          reason:
            type: string
            maxLength: 20000
    AnswerAction:
      description: Signs off an action's progress report, or reopens the action and states what remains to be done.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - action
        properties:
          do:
            type: string
            enum:
            - answer-action
          action:
            type: string
            maxLength: 200
          accepts:
            type: boolean
            default: false
          text:
            type: string
            maxLength: 20000
    RemindActions:
      description: Emails a reminder to the owners of these actions and records it in the journal.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - actions
        properties:
          do:
            type: string
            enum:
            - remind-actions
          actions:
            type: array
            minItems: 1
            uniqueItems: true
            maxItems: 100
            items:
              type: string
              maxLength: 200
    OwnNotes:
      type: object
      additionalProperties: false
      required:
      - notes
      properties:
        notes:
          type: array
          items:
            $ref: "#/components/schemas/OwnNote"
    OwnNote:
      type: object
      additionalProperties: false
      required:
      - note
      - text
      - written
      - done
      properties:
        note:
          type: string
          description: The note's id.
        text:
          type: string
        written:
          type: string
          format: date-time
        by:
          type: string
          format: date
          description: The due date, if the note is a task.
        done:
          type: boolean
    OwnTasks:
      type: object
      additionalProperties: false
      required:
      - tasks
      properties:
        tasks:
          type: array
          items:
            $ref: "#/components/schemas/OwnTask"
    OwnTask:
      type: object
      additionalProperties: false
      required:
      - reference
      - note
      - text
      - by
      properties:
        reference:
          type: string
          description: The case.
        note:
          type: string
          description: The note's id within the case.
        text:
          type: string
        by:
          type: string
          format: date
    OwnNoteEntry:
      type: object
      additionalProperties: false
      properties:
        note:
          type: string
          maxLength: 40
          description: The id of the note to replace, or a client-generated id. Omit to create a new note.
        text:
          type: string
          maxLength: 10000
          description: Empty text deletes the note.
        by:
          $ref: "#/components/schemas/GivenDay"
        done:
          type: boolean
          default: false
    RemindAgencies:
      description: Emails a reminder to the contacts of agencies with outstanding returns and records it in the journal.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - review
        - step
        - agencies
        properties:
          do:
            type: string
            enum:
            - remind-agencies
          review:
            type: string
            maxLength: 200
          step:
            type: string
            maxLength: 200
          agencies:
            type: array
            minItems: 1
            uniqueItems: true
            maxItems: 100
            items:
              type: string
              maxLength: 200
    ReturnEntry:
      description: An operation on an agency's return, selected by `do`.
      oneOf:
      - $ref: "#/components/schemas/SaveReturn"
      - $ref: "#/components/schemas/SendReturn"
      - $ref: "#/components/schemas/AskForWord"
      - $ref: "#/components/schemas/HandBackReturn"
      - $ref: "#/components/schemas/TakeBackReturn"
      discriminator:
        propertyName: do
        mapping:
          save-return: "#/components/schemas/SaveReturn"
          send-return: "#/components/schemas/SendReturn"
          ask-for-word: "#/components/schemas/AskForWord"
          hand-back-return: "#/components/schemas/HandBackReturn"
          take-back-return: "#/components/schemas/TakeBackReturn"
    SaveReturn:
      description: Saves draft answers, which only the agency can see. Blank text removes an answer.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - answers
        properties:
          do:
            type: string
            enum:
            - save-return
          answers:
            $ref: "#/components/schemas/AnswerMap"
          seen:
            type: object
            additionalProperties:
              type: integer
            description: The `seen` value last read for each saved answer, keyed by id. If a colleague has since changed one, nothing is recorded and the response is 412.
    SendReturn:
      description: Sends the return. Only `answers` is submitted, and the saved draft is cleared.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        properties:
          do:
            type: string
            enum:
            - send-return
          answer:
            type: string
            maxLength: 200
            description: The chosen response, if the framework lists responses.
          answers:
            $ref: "#/components/schemas/AnswerMap"
          seen:
            type: object
            additionalProperties:
              type: integer
            description: The `seen` value last read for each saved answer, keyed by id. If a colleague has since changed one, nothing is recorded and the response is 412.
    AskForWord:
      description: |
        Asks a manager of the agency for approval, if the policy requires it. The manager sends the return with
        `send-return`, or hands it back.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - manager
        properties:
          do:
            type: string
            enum:
            - ask-for-word
          manager:
            type: string
            maxLength: 80
            description: The `person` id of one of the return's `colleagues`.
          answer:
            type: string
            maxLength: 200
            description: The agency's proposed response, if the framework lists responses.
          seen:
            type: object
            additionalProperties:
              type: integer
            description: As for sending the return.
    HandBackReturn:
      description: Hands the return back to its author. For the manager who was asked to approve it.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - reason
        properties:
          do:
            type: string
            enum:
            - hand-back-return
          reason:
            type: string
            maxLength: 20000
            description: The changes required.
    TakeBackReturn:
      description: Withdraws a sent return, provided that the decision makers have not read it. The journal still shows that it was sent.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        properties:
          do:
            type: string
            enum:
            - take-back-return
    DoStep:
      description: Records a duty as done.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - step
        properties:
          do:
            type: string
            enum:
            - do-step
          review:
            type: string
            maxLength: 200
            description: Absent for a case duty.
          step:
            type: string
            maxLength: 200
          agency:
            type: string
            maxLength: 200
            description: The agency, if each involved agency owes the duty.
          answer:
            type: string
            maxLength: 200
            description: The chosen response, if the framework lists responses.
          answers:
            $ref: "#/components/schemas/AnswerMap"
    SendNotice:
      description: |
        Emails a notice that the framework requires to all its recipients. The step is recorded as done once all the
        emails have been sent.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - step
        properties:
          do:
            type: string
            enum:
            - send-notice
          review:
            type: string
            maxLength: 200
            description: Absent for a case duty.
          step:
            type: string
            maxLength: 200
    PlanDay:
      description: |
        Sets or changes a step's planned date, and any deadlines counted back from it. A date that a rule blocks, or
        that is too early, is refused. A late date requires a reason.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - step
        - "on"
        properties:
          do:
            type: string
            enum:
            - plan-day
          review:
            type: string
            maxLength: 200
            description: Absent for a case duty.
          step:
            type: string
            maxLength: 200
          "on":
            $ref: "#/components/schemas/GivenWhen"
    Decide:
      description: Records a post holder's decision. A body decides at its meeting instead. Requires `If-Match`.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - review
        - step
        - option
        properties:
          do:
            type: string
            enum:
            - decide
          review:
            type: string
            maxLength: 200
          step:
            type: string
            maxLength: 200
          option:
            type: string
            maxLength: 200
          answers:
            $ref: "#/components/schemas/AnswerMap"
    Endorse:
      description: |
        Responds to another party's decision. One member cannot respond for a body: each member sends `agree`, or the
        body decides at a meeting. Requires `If-Match`.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - review
        - step
        - outcome
        properties:
          do:
            type: string
            enum:
            - endorse
          review:
            type: string
            maxLength: 200
          step:
            type: string
            maxLength: 200
          outcome:
            type: string
            maxLength: 200
          answers:
            $ref: "#/components/schemas/AnswerMap"
    Extend:
      description: |
        Extends a rule's time limit to the end of a given day. If a body grants the extension, each member sends
        `agree`.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - step
        - rule
        - until
        - reason
        properties:
          do:
            type: string
            enum:
            - extend
          review:
            type: string
            maxLength: 200
            description: Absent for a case duty.
          step:
            type: string
            maxLength: 200
          rule:
            type: string
            maxLength: 200
          until:
            $ref: "#/components/schemas/GivenDay"
          reason:
            type: string
            maxLength: 20000
    RaiseDisagreement:
      description: Records that the decision makers disagree, and escalates the question.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - review
        - step
        - reason
        properties:
          do:
            type: string
            enum:
            - raise-disagreement
          review:
            type: string
            maxLength: 200
          step:
            type: string
            maxLength: 200
          reason:
            type: string
            maxLength: 20000
    EscalateDisagreement:
      description: |
        Escalates a disagreement to the next level, whose number is the option in the offer. A body escalates at its
        meeting instead, with `disagree-on-item`. Requires `If-Match`.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - review
        - step
        - rung
        - reason
        properties:
          do:
            type: string
            enum:
            - escalate-disagreement
          review:
            type: string
            maxLength: 200
          step:
            type: string
            maxLength: 200
          rung:
            type: integer
            minimum: 1
            description: The target escalation level, starting at 1.
          reason:
            type: string
            maxLength: 20000
    AddRelative:
      description: Adds a relative or member of the household, up to 60. Business unit only. Ids are given in order, from `relative-1`.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - details
        properties:
          do:
            type: string
            enum:
            - add-relative
          details:
            $ref: "#/components/schemas/FamilyDetails"
    ChangeFamilyMember:
      description: Changes the given details of a relative or of the subject, and keeps the others. Business unit only.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - member
        - details
        properties:
          do:
            type: string
            enum:
            - change-family-member
          member:
            type: string
            maxLength: 200
            description: A relative's id, or `subject`.
          details:
            $ref: "#/components/schemas/FamilyDetails"
    RemoveRelative:
      description: Removes a relative from the family. Their details stay in the journal until erased. Business unit only.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - member
        properties:
          do:
            type: string
            enum:
            - remove-relative
          member:
            type: string
            maxLength: 200
    RecordSubject:
      description: |
        Makes a relative a further subject of the review, or changes the given facts of one. Business unit only.
        A fact about the incident is the first subject's until it is given. Any other is unknown until it is given.
        Their name, date of birth, address and sex are family details.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - member
        properties:
          do:
            type: string
            enum:
            - record-subject
          member:
            type: string
            maxLength: 200
            description: A relative's id.
          facts:
            $ref: "#/components/schemas/AnswerMap"
    WithdrawSubject:
      description: Corrects the record, so that a relative is no longer a subject. They stay in the family. Business unit only.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - member
        properties:
          do:
            type: string
            enum:
            - withdraw-subject
          member:
            type: string
            maxLength: 200
    RecordDeath:
      description: |
        Records that a subject has died. Business unit only. A notice that it raises counts from now or, if it is sent
        as a report, from `happened`: when the death became known. Send it again to change either date.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - member
        properties:
          do:
            type: string
            enum:
            - record-death
          member:
            type: string
            maxLength: 200
            description: A subject's id in the family.
          diedOn:
            type: string
            maxLength: 200
            description: The date of death, if known, such as `2026-03-12` or `2026-03`.
          kind:
            type: string
            maxLength: 200
            description: The policy's coded answer, only if several of them mean a death.
    WithdrawDeath:
      description: Withdraws a death that was recorded by mistake. Notices still owed for it lapse. Business unit only.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - member
        properties:
          do:
            type: string
            enum:
            - withdraw-death
          member:
            type: string
            maxLength: 200
    FamilyDetails:
      type: object
      description: |
        Details of a person, with values as in `AnswerMap`. `{"notKnown": true}` clears one. A relative needs a name
        or a relationship. The subject has only `address`, `sex`, `ethnicity`, `disability` and `note`, without any
        that the framework asks for as a fact.

        - `name`, `also-known-as`, `address`, `disability`, `note`: a line of text.
        - `relationship`, `second-relationship`: mother, father, parent, sister, brother, sibling,
          maternal-half-sibling, paternal-half-sibling, mothers-partner, fathers-partner, maternal-grandmother,
          maternal-grandfather, paternal-grandmother, paternal-grandfather, daughter, son, child, spouse, partner,
          former-partner, carer, other-relative or unrelated.
        - `related-to`, `second-related-to`: the id of the person to whom they have that relationship. The default is
          `subject`.
        - `born`, `died-on`: a full or partial date. For an unborn baby, `born` is the due date.
        - `status`: living, unborn or died. `sex`: female, male or other.
        - `ethnicity`: bangladeshi, chinese, indian, pakistani, other-asian, african, caribbean, other-black,
          white-and-asian, white-and-black-african, white-and-black-caribbean, other-mixed, white-british,
          white-irish, gypsy-or-irish-traveller, roma, other-white, arab or other.
        - `household`, `do-not-contact`: true or false.
      additionalProperties: true
      example:
        name: Leanne Hartwell
        relationship: mother
        born: "1999-06-02"
        household: true
    ReferredRelative:
      type: object
      required:
      - details
      additionalProperties: false
      properties:
        details:
          $ref: "#/components/schemas/FamilyDetails"
        alsoSubject:
          type: boolean
          description: Whether they are a further subject of the review.
        facts:
          $ref: "#/components/schemas/AnswerMap"
    Family:
      type: object
      additionalProperties: false
      required:
      - subject
      - relatives
      - notDrawn
      - subjects
      properties:
        subject:
          $ref: "#/components/schemas/FamilyMember"
        relatives:
          type: array
          items:
            $ref: "#/components/schemas/FamilyMember"
        notDrawn:
          type: array
          items:
            $ref: "#/components/schemas/GenogramOmission"
        subjects:
          type: array
          items:
            $ref: "#/components/schemas/ReviewSubject"
          description: Every subject, the first one first. Other responses describe only the first.
    ReviewSubject:
      type: object
      additionalProperties: false
      required:
      - member
      - name
      - facts
      - tests
      - duties
      properties:
        member:
          type: string
          description: The person's id within the case.
        name:
          type: string
        harm:
          type: string
          description: Death or serious harm, with its date, as text.
        facts:
          type: array
          items:
            $ref: "#/components/schemas/Fact"
        tests:
          type: array
          items:
            $ref: "#/components/schemas/Test"
          description: The criteria of the case's reviews as they stand for this person.
        duties:
          type: array
          items:
            type: string
          description: The ids of the outstanding steps that are about this person, if there are several subjects.
    FamilyMember:
      type: object
      additionalProperties: false
      required:
      - member
      - name
      - relationship
      - details
      properties:
        member:
          type: string
          description: The person's id within the case.
        name:
          type: string
          description: Their name, or a description if it is not known.
        relationship:
          type: string
          description: Their relationship to the subject, as text.
        details:
          type: array
          items:
            $ref: "#/components/schemas/Fact"
    MergedChronology:
      type: object
      additionalProperties: false
      required:
      - headline
      - complete
      - events
      - subjects
      properties:
        headline:
          type: string
          description: How long before the incident a subject was last seen, or how many subjects have such a gap, or else the totals.
        complete:
          type: boolean
          description: Whether the caller can read every chronology that has been sent.
        incident:
          type: string
          format: date
          description: The first subject's incident, or else their death. `subjects` has each person's own.
        events:
          type: array
          items:
            $ref: "#/components/schemas/MergedChronologyEvent"
        subjects:
          type: array
          items:
            $ref: "#/components/schemas/MergedChronologySubject"
    MergedChronologySubject:
      type: object
      additionalProperties: false
      required:
      - member
      properties:
        member:
          type: string
        incident:
          type: string
          format: date
        death:
          type: string
          format: date
        finding:
          type: string
          description: How long before their incident they were last seen, if that is 4 weeks or more.
    MergedChronologyEvent:
      type: object
      additionalProperties: false
      required:
      - agencyName
      - date
      - time
      - source
      - event
      - response
      - comments
      - keyEvent
      - mentions
      - whoSeen
      properties:
        agency:
          type: string
          description: The id of the agency or named organisation.
        agencyName:
          type: string
        earliestDay:
          type: string
          format: date
          description: The date, or the first possible day of a partial date.
        date:
          type: string
          description: The date as text.
        time:
          type: string
        source:
          type: string
        event:
          type: string
        response:
          type: string
        comments:
          type: array
          items:
            type: string
          description: The policy's own columns, each with its heading.
        subjectSeen:
          type: boolean
          description: Whether any subject was seen. Absent if the agency did not say.
        keyEvent:
          type: boolean
        mentions:
          type: array
          items:
            type: string
          description: The ids of the family members whose first name is in the text.
        whoSeen:
          type: array
          items:
            type: string
          description: The ids of the subjects who were seen, if the agency said which.
    GenogramOmission:
      type: object
      description: A person or relationship that the genogram does not show.
      additionalProperties: false
      required:
      - member
      - reason
      properties:
        member:
          type: string
        reason:
          type: string
    NoteScrutiny:
      description: Records a scrutineer's comment on a case. It is not binding, but a challenge asks for a response.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - note
        - text
        properties:
          do:
            type: string
            enum:
            - note-scrutiny
          note:
            type: string
            enum:
            - observation
            - challenge
            - finding
          about:
            description: What a challenge is about, as either a decision's or document's step or a report's section. By default, the whole case.
            type: object
            required:
            - review
            properties:
              review:
                type: string
              step:
                type: string
              section:
                type: string
          text:
            type: string
            maxLength: 20000
    Challenges:
      type: object
      additionalProperties: false
      required:
      - challenges
      properties:
        challenges:
          type: array
          items:
            $ref: "#/components/schemas/Challenge"
    Challenge:
      type: object
      additionalProperties: false
      required:
      - place
      - steps
      - text
      - open
      - canAnswer
      properties:
        place:
          type: integer
          format: int64
        review:
          type: string
        steps:
          type: array
          items:
            type: string
        section:
          type: string
        text:
          type: string
        answer:
          type: string
        open:
          type: boolean
        canAnswer:
          type: boolean
    AnswerChallenge:
      description: Answers a scrutineer's challenge. For its subject's authors, the decision makers and the business unit.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - place
        - text
        properties:
          do:
            type: string
            enum:
            - answer-challenge
          place:
            type: integer
            format: int64
            minimum: 1
            description: The sequence number of the challenge's entry.
          text:
            type: string
            maxLength: 20000
    SettleDisagreement:
      description: |
        Settles a disagreement with one of the options, as the holder of the post that it was escalated to. A body
        settles it at a meeting instead: add it to the agenda and send `decide-item`. Requires `If-Match`.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - review
        - step
        - option
        properties:
          do:
            type: string
            enum:
            - settle-disagreement
          review:
            type: string
            maxLength: 200
          step:
            type: string
            maxLength: 200
          option:
            type: string
            maxLength: 200
          answers:
            $ref: "#/components/schemas/AnswerMap"
    Agree:
      description: |
        Records one member's agreement to a body's endorsement, extension or settlement of a disagreement. It takes
        effect once as many members have agreed as the body's rule requires. Requires `If-Match`.
        `decide` is for a decision that the framework marks `without a meeting`.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - step
        - act
        - to
        properties:
          do:
            type: string
            enum:
            - agree
          review:
            type: string
            maxLength: 200
            description: Absent for a case duty.
          step:
            type: string
            maxLength: 200
          act:
            type: string
            enum:
            - endorse
            - extend
            - settle
            - decide
          to:
            type: string
            maxLength: 200
            description: The outcome, the option, or the rule of the limit to extend.
          until:
            $ref: "#/components/schemas/GivenDay"
          reason:
            type: string
            maxLength: 20000
            description: The reason for the extension.
          answers:
            $ref: "#/components/schemas/AnswerMap"
    AnswerRecord:
      description: |
        Confirms or disputes an entry's record of a meeting. For anyone recorded as present. From the meeting's chair
        or the business unit, `right` confirms a member's entry, which then takes effect.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - place
        - answer
        properties:
          do:
            type: string
            enum:
            - answer-record
          place:
            type: integer
            format: int64
            minimum: 1
            description: The sequence number of the entry that is based on the meeting.
          answer:
            type: string
            enum:
            - right
            - confirmed
            - not-there
            - voted-otherwise
          text:
            type: string
            maxLength: 20000
    StartDelay:
      description: Records that a review is held up. It moves no deadline, and is refused while another delay is open. Business unit only.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - review
        - cause
        - since
        - reviewBy
        - reason
        properties:
          do:
            type: string
            enum:
            - start-delay
          review:
            type: string
            maxLength: 200
          cause:
            type: string
            enum:
            - criminal-proceedings
            - inquest
            - court-proceedings
            - investigation
            - information
            - reviewer
            - other
          since:
            $ref: "#/components/schemas/GivenDay"
            description: From the referral, or the end of the last delay, to today.
          reviewBy:
            $ref: "#/components/schemas/GivenDay"
            description: In the next 12 months. It becomes a task.
          reason:
            type: string
            maxLength: 20000
            description: The board may read it, so it is checked for identifying details.
    ReviewDelay:
      description: Replaces the details of the open delay, including its review date. A different cause is refused, so end the delay and start another. Business unit only.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - review
        - cause
        - since
        - reviewBy
        - reason
        properties:
          do:
            type: string
            enum:
            - review-delay
          review:
            type: string
            maxLength: 200
          cause:
            type: string
            enum:
            - criminal-proceedings
            - inquest
            - court-proceedings
            - investigation
            - information
            - reviewer
            - other
          since:
            $ref: "#/components/schemas/GivenDay"
            description: From the referral, or the end of the last delay, to today.
          reviewBy:
            $ref: "#/components/schemas/GivenDay"
            description: In the next 12 months. It becomes a task.
          reason:
            type: string
            maxLength: 20000
            description: The board may read it, so it is checked for identifying details.
    EndDelay:
      description: Ends the open delay. Business unit only.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - review
        - ended
        properties:
          do:
            type: string
            enum:
            - end-delay
          review:
            type: string
            maxLength: 200
          ended:
            $ref: "#/components/schemas/GivenDay"
            description: From its start to today.
    Delay:
      type: object
      description: A period in which a review was held up. It moves no deadline.
      additionalProperties: false
      required:
      - cause
      - label
      - since
      properties:
        cause:
          type: string
          enum:
          - criminal-proceedings
          - inquest
          - court-proceedings
          - investigation
          - information
          - reviewer
          - other
        label:
          type: string
        since:
          type: string
          format: date
        reviewBy:
          type: string
          format: date
          description: Absent if the delay was recorded only by answering a policy's own question.
        ended:
          type: string
          format: date
          description: Absent while the delay is open.
    PassToArea:
      description: |
        Closes a case that another area has agreed to lead. Its steps close, its actions continue, and it is counted
        apart from referrals. Nothing is sent to that area. Business unit only. Requires `If-Match`.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - area
        - agreed
        properties:
          do:
            type: string
            enum:
            - pass-to-area
          area:
            type: string
            maxLength: 200
            description: The name of the other area.
          theirReference:
            type: string
            maxLength: 200
            description: The reference that it gave the case.
          agreed:
            $ref: "#/components/schemas/GivenDay"
            description: The day on which it agreed, from the referral to today.
    SetAside:
      description: |
        Marks the case as opened by mistake or as a duplicate. It stays in the audit trail, has no further tasks and
        is excluded from statistics. Business unit only. Requires `If-Match`.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - reason
        properties:
          do:
            type: string
            enum:
            - set-aside
          instead:
            type: string
            maxLength: 200
            description: For a duplicate, the reference of the other case.
          reason:
            type: string
            maxLength: 20000
    Correct:
      description: |
        Corrects an earlier entry. `field` is a fact or question, `happened` with the correct date or time as `value`,
        or `withdrawn` with no value. Requires `If-Match`.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - place
        - field
        properties:
          do:
            type: string
            enum:
            - correct
          place:
            type: integer
            format: int64
            minimum: 1
          field:
            type: string
            maxLength: 200
          value: {}
    AccessEntry:
      description: A case access operation, selected by `do`.
      oneOf:
      - $ref: "#/components/schemas/AgreeAccess"
      - $ref: "#/components/schemas/GiveAccess"
      - $ref: "#/components/schemas/RefuseAccess"
      - $ref: "#/components/schemas/EndAccess"
      - $ref: "#/components/schemas/TakePart"
      - $ref: "#/components/schemas/EndPart"
      - $ref: "#/components/schemas/DeclareConflict"
      - $ref: "#/components/schemas/EndConflict"
      - $ref: "#/components/schemas/Declare"
      discriminator:
        propertyName: do
        mapping:
          agree-access: "#/components/schemas/AgreeAccess"
          give-access: "#/components/schemas/GiveAccess"
          refuse-access: "#/components/schemas/RefuseAccess"
          end-access: "#/components/schemas/EndAccess"
          take-part: "#/components/schemas/TakePart"
          end-part: "#/components/schemas/EndPart"
          declare-conflict: "#/components/schemas/DeclareConflict"
          end-conflict: "#/components/schemas/EndConflict"
          declare: "#/components/schemas/Declare"
    AgreeAccess:
      description: |
        Records one member's agreement to a response, if the policy lets a body decide access requests. It takes
        effect once as many members have agreed as the body's rule requires.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - person
        - answer
        properties:
          do:
            type: string
            enum:
            - agree-access
          person:
            type: string
            minLength: 1
            maxLength: 80
          answer:
            type: string
            enum:
            - give
            - refuse
            - end
          until:
            $ref: "#/components/schemas/GivenDay"
          reason:
            type: string
            maxLength: 20000
    GiveAccess:
      description: Grants an access request, up to and including a given date.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - person
        - until
        properties:
          do:
            type: string
            enum:
            - give-access
          person:
            type: string
            minLength: 1
            maxLength: 80
          until:
            $ref: "#/components/schemas/GivenDay"
    RefuseAccess:
      description: Refuses an access request.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - person
        properties:
          do:
            type: string
            enum:
            - refuse-access
          person:
            type: string
            minLength: 1
            maxLength: 80
          reason:
            type: string
            maxLength: 20000
    EndAccess:
      description: Revokes granted access.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - person
        properties:
          do:
            type: string
            enum:
            - end-access
          person:
            type: string
            minLength: 1
            maxLength: 80
          reason:
            type: string
            maxLength: 20000
    TakePart:
      description: |
        Adds an agency's representative to the case and gives them access. The business unit sets the agency's
        contact, who names the others.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - person
        - agency
        properties:
          do:
            type: string
            enum:
            - take-part
          person:
            type: string
            minLength: 1
            maxLength: 80
          agency:
            type: string
            maxLength: 200
          contact:
            type: boolean
            default: false
    EndPart:
      description: Removes an agency's representative from the case.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - person
        - agency
        properties:
          do:
            type: string
            enum:
            - end-part
          person:
            type: string
            minLength: 1
            maxLength: 80
          agency:
            type: string
            maxLength: 200
    DeclareConflict:
      description: Declares a conflict of interest in the case. Users declare their own; the business unit or a chair can declare one for others.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - person
        properties:
          do:
            type: string
            enum:
            - declare-conflict
          person:
            type: string
            minLength: 1
            maxLength: 80
          reason:
            type: string
            maxLength: 20000
    EndConflict:
      description: Ends a conflict of interest. Users cannot end their own.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - person
        properties:
          do:
            type: string
            enum:
            - end-conflict
          person:
            type: string
            minLength: 1
            maxLength: 80
          reason:
            type: string
            maxLength: 20000
    Declare:
      description: Makes the declarations required to see papers, using the ids in `toDeclare`.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - person
        - declarations
        properties:
          do:
            type: string
            enum:
            - declare
          person:
            type: string
            minLength: 1
            maxLength: 80
          declarations:
            type: array
            maxItems: 100
            items:
              type: string
              maxLength: 200
    CaseFile:
      type: object
      additionalProperties: false
      required:
      - reference
      - title
      - tag
      - knownAt
      - about
      - facts
      - reviews
      - obligations
      - findings
      - meetings
      - unseen
      - withheld
      - papers
      - toDeclare
      - names
      properties:
        reference:
          type: string
        title:
          type: string
        tag:
          type: string
          description: The ETag, without its quotation marks.
        knownAt:
          type: string
          format: date-time
          description: Entries recorded after this time are ignored.
        about:
          type: string
          format: date-time
          description: The instant at which lateness is evaluated.
        facts:
          type: array
          items:
            $ref: "#/components/schemas/Fact"
        reviews:
          type: array
          items:
            $ref: "#/components/schemas/Review"
        itself:
          $ref: "#/components/schemas/CaseItself"
        obligations:
          type: array
          items:
            $ref: "#/components/schemas/Due"
          description: All outstanding case duties and review steps, soonest first.
        findings:
          type: array
          items:
            $ref: "#/components/schemas/FindingToSee"
        meetings:
          type: array
          items:
            $ref: "#/components/schemas/MeetingLink"
        unseen:
          type: array
          items:
            $ref: "#/components/schemas/UnseenStep"
          description: Steps hidden here and in the journal until both of two mutually blind steps are completed.
        withheld:
          type: array
          items:
            $ref: "#/components/schemas/Reason"
          description: The reasons why answers are withheld from journal entries.
        papers:
          type: array
          items:
            $ref: "#/components/schemas/CasePaper"
          description: The papers of the case's reviews, including those that the caller may not read.
        toDeclare:
          type: array
          items:
            $ref: "#/components/schemas/CaseDeclaration"
          description: The declarations required before the case is shown. Until they are made, the other fields are empty.
        names:
          type: object
          additionalProperties:
            type: string
          description: The names of the people that the case refers to, keyed by person id.
    CasePart:
      type: string
      enum:
      - facts
      - reviews
      - tests
      - steps
      - next
      - obligations
      - findings
      - meetings
      - papers
      - names
    CaseParts:
      type: object
      description: The requested parts of a `CaseFile`. The reasons for hidden content are always included.
      additionalProperties: false
      required:
      - reference
      - title
      - tag
      - knownAt
      - about
      - unseen
      - withheld
      - toDeclare
      properties:
        reference:
          type: string
        title:
          type: string
        tag:
          type: string
        knownAt:
          type: string
          format: date-time
        about:
          type: string
          format: date-time
        facts:
          type: array
          items:
            $ref: "#/components/schemas/Fact"
        reviews:
          type: array
          items:
            $ref: "#/components/schemas/ReviewParts"
        itself:
          $ref: "#/components/schemas/CaseItselfParts"
        obligations:
          type: array
          items:
            $ref: "#/components/schemas/Due"
        findings:
          type: array
          items:
            $ref: "#/components/schemas/FindingToSee"
        meetings:
          type: array
          items:
            $ref: "#/components/schemas/MeetingLink"
        unseen:
          type: array
          items:
            $ref: "#/components/schemas/UnseenStep"
        withheld:
          type: array
          items:
            $ref: "#/components/schemas/Reason"
        papers:
          type: array
          items:
            $ref: "#/components/schemas/CasePaper"
        toDeclare:
          type: array
          items:
            $ref: "#/components/schemas/CaseDeclaration"
        names:
          type: object
          additionalProperties:
            type: string
    ReviewParts:
      type: object
      description: The requested parts of a `Review`.
      additionalProperties: false
      required:
      - review
      - type
      - framework
      - opened
      - agency
      - warnings
      - prohibits
      - delays
      properties:
        review:
          type: string
        type:
          $ref: "#/components/schemas/ReviewType"
        framework:
          type: integer
        opened:
          $ref: "#/components/schemas/When"
        agency:
          type: string
        warnings:
          type: array
          items:
            type: string
        tests:
          type: array
          items:
            $ref: "#/components/schemas/Test"
        steps:
          type: array
          items:
            $ref: "#/components/schemas/Step"
        next:
          type: array
          items:
            $ref: "#/components/schemas/Offer"
        closed:
          $ref: "#/components/schemas/Closed"
        prohibits:
          type: array
          items:
            $ref: "#/components/schemas/Reason"
        delays:
          type: array
          items:
            $ref: "#/components/schemas/Delay"
        delayReason:
          type: string
        progress:
          allOf:
          - $ref: "#/components/schemas/Progress"
          description: Omitted unless the caller reads the review in full.
    CaseItselfParts:
      type: object
      description: The requested parts of a `CaseItself`.
      additionalProperties: false
      required:
      - framework
      properties:
        framework:
          type: integer
        steps:
          type: array
          items:
            $ref: "#/components/schemas/Step"
        next:
          type: array
          items:
            $ref: "#/components/schemas/Offer"
    CaseItself:
      type: object
      description: The case duties, which apply regardless of the reviews that follow. Absent if the framework has none.
      additionalProperties: false
      required:
      - framework
      - steps
      - next
      properties:
        framework:
          type: integer
          description: The version that they use, which is the one the case was opened under.
        steps:
          type: array
          items:
            $ref: "#/components/schemas/Step"
        next:
          type: array
          items:
            $ref: "#/components/schemas/Offer"
          description: The available actions, and the refused ones with reasons.
    CasePaper:
      type: object
      description: A review paper, with its sources and audience.
      additionalProperties: false
      required:
      - review
      - paper
      - name
      - drawnFrom
      - seenBy
      - restricted
      - rule
      properties:
        review:
          type: string
        paper:
          type: string
          description: The id in the framework.
        name:
          type: string
        drawnFrom:
          type: array
          items:
            type: string
          description: A description of the sources of its answers.
        seenBy:
          type: array
          items:
            type: string
          description: A description of who may see it. Empty if the framework does not say.
        draftUntil:
          type: string
          description: The name of the step until which it is a draft. Absent if it is not a draft.
        restricted:
          type: array
          items:
            $ref: "#/components/schemas/Reason"
          description: Why the caller may not read the paper. Its answers are then withheld from the journal, except those given by the caller or their agency. Empty if the caller may read it.
        rule:
          $ref: "#/components/schemas/Rule"
    Paper:
      type: object
      description: The compiled content of a review paper.
      additionalProperties: false
      required:
      - reference
      - answers
      - partly
      - columns
      - entries
      - toDeclare
      properties:
        reference:
          type: string
        paper:
          $ref: "#/components/schemas/CasePaper"
        answers:
          type: array
          items:
            $ref: "#/components/schemas/PaperAnswers"
          description: The source answers, in the order they were given.
        partly:
          type: boolean
          description: Whether another rule withholds some of the sources from the caller.
        columns:
          type: array
          items:
            type: string
          description: The columns of the merged entries. Empty if the paper merges none.
        entries:
          type: array
          items:
            $ref: "#/components/schemas/PaperEntry"
          description: The merged entries, earliest first, with undated ones last.
        toDeclare:
          type: array
          items:
            $ref: "#/components/schemas/CaseDeclaration"
          description: The declarations required before the case is shown. Until they are made, the other fields are empty.
    PaperAnswers:
      type: object
      additionalProperties: false
      required:
      - step
      - name
      - happened
      - undated
      - answers
      properties:
        step:
          type: string
          description: The id of the step, or “referral”.
        name:
          type: string
        agency:
          type: string
        happened:
          $ref: "#/components/schemas/When"
        undated:
          type: boolean
          description: Whether the step was ticked off without a date. `happened` is then only the earliest possible day.
        cameTo:
          type: string
          description: The chosen answer, option or outcome, as text.
        answers:
          type: array
          items:
            $ref: "#/components/schemas/PaperAnswer"
          description: Excludes the entries that are merged chronologically.
    PaperAnswer:
      type: object
      additionalProperties: false
      required:
      - question
      - answer
      properties:
        question:
          type: string
        answer:
          type: string
          description: The answer, as text.
    PaperEntry:
      type: object
      additionalProperties: false
      required:
      - cells
      properties:
        agency:
          type: string
        when:
          $ref: "#/components/schemas/When"
        cells:
          type: array
          items:
            type: string
          description: One string per column.
    CaseDeclaration:
      type: object
      additionalProperties: false
      required:
      - id
      - says
      - rule
      properties:
        id:
          type: string
        says:
          type: string
          description: The wording of the declaration.
        rule:
          $ref: "#/components/schemas/Rule"
    UnseenStep:
      type: object
      description: A step that the caller may not see yet, whether or not it has been completed.
      additionalProperties: false
      required:
      - review
      - step
      - reason
      properties:
        review:
          type: string
        step:
          type: string
        reason:
          $ref: "#/components/schemas/Reason"
    Fact:
      type: object
      additionalProperties: false
      required:
      - id
      - label
      - value
      - words
      properties:
        id:
          type: string
        label:
          type: string
        value:
          description: |
            true or false, an option id, a date or timestamp, an integer, text, a list of entries,
            `{"notKnown": true}`, `{"none": true}` or `{"erased": true}`. A partial date is a year and month, such as
            2019-03, or a year. Clients that request an API version without partial dates get `{"notKnown": true}`.
        words:
          type: string
    Review:
      type: object
      additionalProperties: false
      required:
      - review
      - type
      - framework
      - opened
      - agency
      - tests
      - steps
      - next
      - prohibits
      - warnings
      - delays
      properties:
        review:
          type: string
        type:
          $ref: "#/components/schemas/ReviewType"
        framework:
          type: integer
          description: The framework version that the review uses.
        opened:
          $ref: "#/components/schemas/When"
        agency:
          type: string
          description: The referring agency.
        tests:
          type: array
          items:
            $ref: "#/components/schemas/Test"
        steps:
          type: array
          items:
            $ref: "#/components/schemas/Step"
        next:
          type: array
          items:
            $ref: "#/components/schemas/Offer"
          description: The available actions, and the refused ones with reasons.
        closed:
          $ref: "#/components/schemas/Closed"
        prohibits:
          type: array
          items:
            $ref: "#/components/schemas/Reason"
          description: What is prohibited in this review for this case, and by which rule.
        warnings:
          type: array
          items:
            type: string
        nationalDeadline:
          $ref: "#/components/schemas/NationalDeadline"
        delays:
          type: array
          items:
            $ref: "#/components/schemas/Delay"
          description: Oldest first. Empty unless the caller reads the review in full.
        delayReason:
          type: string
          description: The reason for the open delay.
        progress:
          allOf:
          - $ref: "#/components/schemas/Progress"
          description: Omitted unless the caller reads the review in full.
    NationalDeadline:
      type: object
      description: When the national Panel may expect the report. Present only while a late referral makes that earlier than the policy's deadline.
      additionalProperties: false
      required:
      - due
      - localDue
      - countedFrom
      - words
      properties:
        due:
          type: string
          format: date
        localDue:
          type: string
          format: date
          description: The policy's deadline, which still applies.
        countedFrom:
          type: string
          format: date
          description: The day the Panel was notified or, if that was not in time, the day the incident became known.
        words:
          type: string
    Progress:
      type: object
      description: A review's progress, as the case page shows it.
      additionalProperties: false
      required:
      - stages
      properties:
        stages:
          type: array
          items:
            $ref: "#/components/schemas/ProgressStage"
          description: The stages in order. Empty if the review has none. A stage for agreeing actions is left out if none of its steps applies, because any review can have actions.
        outcome:
          $ref: "#/components/schemas/ProgressOutcome"
        clock:
          $ref: "#/components/schemas/ProgressClock"
        nextTask:
          $ref: "#/components/schemas/ProgressTask"
        phase:
          type: string
          description: What the review has become, such as a practice review that is being drafted.
    ProgressStage:
      type: object
      additionalProperties: false
      required:
      - name
      - state
      - steps
      properties:
        name:
          type: string
        state:
          type: string
          enum:
          - completed
          - current
          - in-progress
          - not-started
          - not-needed
        steps:
          type: array
          items:
            type: string
    ProgressOutcome:
      type: object
      description: The decision on what follows the referral.
      additionalProperties: false
      required:
      - step
      - option
      - label
      - decided
      - awaiting
      properties:
        step:
          type: string
        option:
          type: string
        label:
          type: string
        decided:
          $ref: "#/components/schemas/When"
        awaiting:
          type: array
          items:
            type: string
          description: The endorsements that have yet to be given.
    ProgressClock:
      type: object
      description: The statutory clock that is running.
      additionalProperties: false
      required:
      - caption
      - headline
      - unit
      - length
      - position
      - start
      - due
      - passed
      - deadline
      - milestones
      properties:
        caption:
          type: string
        headline:
          type: string
          description: 'For example: Working day 9 of 15.'
        unit:
          type: string
          enum:
          - working-day
          - day
          - month
        length:
          type: integer
          description: The number of units from the start to the due date.
        position:
          type: integer
          description: The unit that today falls in. It exceeds `length` after the due date.
        start:
          type: string
          format: date
        due:
          type: string
          format: date
        passed:
          type: boolean
        deadline:
          $ref: "#/components/schemas/Due"
        milestones:
          type: array
          items:
            $ref: "#/components/schemas/ProgressMilestone"
    ProgressMilestone:
      type: object
      additionalProperties: false
      required:
      - step
      - label
      - day
      - done
      properties:
        step:
          type: string
        label:
          type: string
        day:
          type: string
          format: date
          description: The step's planned date, or else its due date.
        done:
          type: boolean
    ProgressTask:
      type: object
      description: 'The task that Home and the case page name: the caller''s most urgent, or else the one that the review is waiting for. `step` is the id of its step or, for work on a document, of that document or section.'
      additionalProperties: false
      required:
      - step
      - name
      properties:
        step:
          type: string
        name:
          type: string
        due:
          type: string
          format: date
    Closed:
      type: object
      description: The step that ended a review, and its outcome. It may be the last step; if a step is open again, the review continues.
      additionalProperties: false
      required:
      - step
      - outcome
      - when
      - rule
      properties:
        step:
          type: string
        outcome:
          type: string
          description: The outcome's label.
        when:
          $ref: "#/components/schemas/When"
        rule:
          $ref: "#/components/schemas/Rule"
    ReviewType:
      type: object
      additionalProperties: false
      required:
      - id
      - name
      - rule
      properties:
        id:
          type: string
        name:
          type: string
        rule:
          $ref: "#/components/schemas/Rule"
    Test:
      type: object
      description: A review criterion and its result. Results do not make the decision.
      additionalProperties: false
      required:
      - rule
      - name
      - strength
      - finding
      properties:
        rule:
          $ref: "#/components/schemas/Rule"
        name:
          type: string
        strength:
          type: string
          enum:
          - must-meet
          - must-weigh
          - have-regard
          - example
          - excludes
          - mandatory
        finding:
          $ref: "#/components/schemas/Finding"
    EarlierNotice:
      type: object
      description: A notice that was given before its step was owed again, with its own date and deadlines.
      additionalProperties: false
      required:
      - subjects
      - due
      properties:
        subjects:
          type: array
          items:
            type: string
        met:
          $ref: "#/components/schemas/When"
        due:
          type: array
          items:
            $ref: "#/components/schemas/Due"
    Step:
      type: object
      additionalProperties: false
      required:
      - step
      - name
      - taskName
      - doneName
      - guidance
      - kind
      - rule
      - owner
      - state
      - noLongerNeeded
      - doneOutside
      - undated
      - waitsFor
      - due
      - byAgency
      - subjects
      - earlierNotices
      properties:
        step:
          type: string
        name:
          type: string
        taskName:
          type: string
          description: The name to show while the step is to be done.
        doneName:
          type: string
          description: The name to show once it is completed.
        guidance:
          type: array
          items:
            type: string
          description: What the policy says about how to do the step.
        kind:
          type: string
          enum:
          - obligation
          - decision
          - endorsement
        rule:
          $ref: "#/components/schemas/Rule"
        owner:
          $ref: "#/components/schemas/Owes"
        state:
          type: string
          enum:
          - waits
          - open
          - met
          - not-asked
          - returned
          - with-ladder
        noLongerNeeded:
          type: boolean
          description: Whether a decision overtook the step. Its state is then `not-asked`, but it can still be recorded.
        doneOutside:
          type: boolean
          description: Whether it was done before the review was added to the service.
        undated:
          type: boolean
          description: Whether it was ticked off without a date. It then has no `met`.
        waitsFor:
          type: array
          items:
            $ref: "#/components/schemas/Reason"
        due:
          type: array
          items:
            $ref: "#/components/schemas/Due"
        outcome:
          $ref: "#/components/schemas/StepOutcome"
        place:
          type: integer
          format: int64
          description: The sequence number of the entry that completed the step.
        met:
          $ref: "#/components/schemas/When"
        planned:
          allOf:
          - $ref: "#/components/schemas/When"
          description: The latest planned date.
        silence:
          allOf:
          - $ref: "#/components/schemas/Reason"
          description: Why the step counts as answered although no answer was given in time.
        byAgency:
          type: object
          additionalProperties:
            type: string
          description: Each agency's answer, if every involved agency owes one. Empty if withheld from the caller.
        subjects:
          type: array
          items:
            type: string
          description: The family ids of those whom it is about, if it concerns particular subjects.
        earlierNotices:
          type: array
          items:
            $ref: "#/components/schemas/EarlierNotice"
          description: Oldest first. The step's other fields describe the latest notice.
    StepOutcome:
      type: object
      additionalProperties: false
      required:
      - id
      - label
      properties:
        id:
          type: string
        label:
          type: string
    Offer:
      type: object
      additionalProperties: false
      required:
      - act
      - step
      - label
      - open
      - refused
      - options
      - asks
      properties:
        act:
          type: string
          enum:
          - do
          - plan-meeting
          - plan-day
          - decide
          - endorse
          - extend
          - raise-disagreement
          - escalate-disagreement
          - settle-disagreement
        step:
          type: string
        label:
          type: string
        open:
          type: boolean
          description: Whether the action is currently allowed.
        refused:
          type: array
          items:
            $ref: "#/components/schemas/Reason"
        options:
          type: array
          items:
            $ref: "#/components/schemas/OfferChoice"
        asks:
          type: array
          items:
            $ref: "#/components/schemas/Ask"
    OfferChoice:
      type: object
      additionalProperties: false
      required:
      - id
      - label
      - open
      - refused
      properties:
        id:
          type: string
        label:
          type: string
        open:
          type: boolean
        refused:
          type: array
          items:
            $ref: "#/components/schemas/Reason"
        note:
          type: string
    Ask:
      type: object
      additionalProperties: false
      required:
      - id
      - label
      - kind
      - options
      - open
      - parts
      - personal
      - onlyFor
      properties:
        id:
          type: string
        label:
          type: string
        hint:
          type: string
        kind:
          type: string
          enum:
          - yes-no
          - web-address
          - choice
          - day
          - moment
          - number
          - money
          - person
          - text
          - narrative
          - document
          - cases
          - group
          - chronology
        options:
          type: array
          items:
            $ref: "#/components/schemas/StepOutcome"
        none:
          type: string
          description: The label for an explicit answer of none. If absent, none is not accepted.
        open:
          type: boolean
          description: Whether a bare yes or no is refused.
        parts:
          type: array
          items:
            $ref: "#/components/schemas/AskPart"
          description: The questions for each entry of a group.
        personal:
          type: boolean
          description: Whether the answer is personal data, stored separately so that it can be lawfully erased.
        onlyFor:
          type: array
          items:
            type: string
          description: The options that the question applies to. Empty means all.
        rule:
          $ref: "#/components/schemas/Rule"
    AskPart:
      type: object
      additionalProperties: false
      required:
      - id
      - label
      - kind
      - options
      - open
      - needed
      properties:
        id:
          type: string
        label:
          type: string
        hint:
          type: string
        kind:
          type: string
          enum:
          - yes-no
          - web-address
          - choice
          - day
          - moment
          - number
          - money
          - person
          - text
          - narrative
          - document
          - cases
          - group
          - chronology
        options:
          type: array
          items:
            $ref: "#/components/schemas/StepOutcome"
        none:
          type: string
        open:
          type: boolean
          description: Whether a bare yes or no is refused.
        needed:
          type: boolean
          description: Whether each entry requires an answer, which can be not known.
    FindingToSee:
      type: object
      description: A finding that needs attention, with the entry that it concerns.
      additionalProperties: false
      required:
      - place
      - reason
      properties:
        place:
          type: integer
          format: int64
        reason:
          $ref: "#/components/schemas/Reason"
    MeetingLink:
      type: object
      additionalProperties: false
      required:
      - body
      - bodyName
      - meeting
      - item
      - review
      - step
      - startsAt
      properties:
        body:
          type: string
        bodyName:
          type: string
        meeting:
          type: string
        item:
          type: string
        review:
          type: string
        step:
          type: string
        startsAt:
          $ref: "#/components/schemas/When"
    Journal:
      type: object
      additionalProperties: false
      required:
      - reference
      - chain
      - entries
      properties:
        reference:
          type: string
        chain:
          $ref: "#/components/schemas/ChainCheck"
        entries:
          type: array
          items:
            $ref: "#/components/schemas/Entry"
    Readings:
      type: object
      additionalProperties: false
      required:
      - readings
      - page
      - pages
      - total
      properties:
        readings:
          type: array
          items:
            $ref: "#/components/schemas/ReadingRow"
        page:
          type: integer
        pages:
          type: integer
        total:
          type: integer
          format: int64
    ReadingRow:
      type: object
      additionalProperties: false
      required:
      - at
      - name
      - what
      - refused
      properties:
        at:
          type: string
          format: date-time
        name:
          type: string
          description: The user's name, or a note that they have no role in the partnership.
        capacity:
          type: string
          description: The user's roles at the time, as text.
        what:
          type: string
          enum:
          - case
          - timeline
          - history
          - paper
          - file
          - entry
          - journal
          - meeting
          - export
          - proof
          - comparison
          - readings
          - access
          - people
          - sample
          - search
          - subject-access
          - actions
        part:
          type: string
          description: 'The part accessed: the paper''s name in the framework, or the entry that attached the file. Absent for the whole resource.'
        refused:
          type: boolean
          description: Whether access was denied.
    AgencyReturn:
      type: object
      additionalProperties: false
      required:
      - reference
      - review
      - step
      - name
      - agency
      - agencyName
      - answers
      - asks
      - readers
      - saved
      - agreedFirst
      - colleagues
      properties:
        reference:
          type: string
        review:
          type: string
        step:
          type: string
        name:
          type: string
          description: The step's name.
        agency:
          type: string
        agencyName:
          type: string
        answers:
          type: array
          description: The possible responses. Empty if the step is simply answered or not.
          items:
            $ref: "#/components/schemas/StepOutcome"
        asks:
          type: array
          items:
            $ref: "#/components/schemas/Ask"
        readers:
          type: array
          items:
            type: string
          description: The roles and bodies that will be able to read the return once it is sent.
        words:
          type: string
          description: Additional text from the business unit.
        saved:
          type: array
          items:
            $ref: "#/components/schemas/SavedAnswer"
          description: Draft answers that have not been sent.
        sent:
          $ref: "#/components/schemas/SentReturn"
        agreedFirst:
          type: boolean
          description: Whether a manager of the agency who did not write the return must approve it before it is sent.
        colleagues:
          type: array
          items:
            $ref: "#/components/schemas/Colleague"
          description: The people who can be asked to approve it.
        word:
          $ref: "#/components/schemas/ManagersWord"
    Colleague:
      type: object
      additionalProperties: false
      required:
      - person
      - name
      properties:
        person:
          type: string
        name:
          type: string
    ManagersWord:
      type: object
      description: The request for a manager's approval.
      additionalProperties: false
      required:
      - writer
      - manager
      - at
      - theirs
      properties:
        writer:
          type: string
        manager:
          type: string
        at:
          type: string
          format: date-time
        theirs:
          type: boolean
          description: Whether the caller is the manager who was asked.
        answer:
          type: string
          description: The id of the agency's proposed response.
        handedBack:
          type: string
          description: The manager's reason for handing the return back. Absent while approval is pending.
    SavedAnswer:
      type: object
      additionalProperties: false
      required:
      - id
      - value
      - by
      - at
      - seen
      properties:
        id:
          type: string
        value:
          description: In the same format as a case's facts.
        by:
          type: string
          description: Who last edited the answer.
        at:
          type: string
          format: date-time
        seen:
          type: integer
          description: The answer's revision count. Send it back when replacing the answer.
    SentReturn:
      type: object
      additionalProperties: false
      required:
      - place
      - by
      - when
      - answer
      properties:
        place:
          type: integer
          format: int64
          description: The sequence number of its journal entry.
        by:
          type: string
        when:
          type: string
        answer:
          type: string
          description: The agency's response, as text.
        read:
          type: string
          format: date-time
          description: When a decision maker first read the return. If absent, it can still be withdrawn.
    Files:
      type: object
      additionalProperties: false
      required:
      - files
      properties:
        files:
          type: array
          items:
            $ref: "#/components/schemas/AttachedFile"
    AttachedFile:
      type: object
      additionalProperties: false
      required:
      - file
      - place
      - state
      - type
      - length
      - by
      - attached
      - earlier
      properties:
        file:
          type: string
          description: The file's id.
        place:
          type: integer
          format: int64
          description: The sequence number of the entry that attached the file. To erase the file, erase that entry's `file` answer.
        state:
          type: string
          enum:
          - opens
          - being-checked
          - harmful
          - erased
        unreadable:
          type: boolean
          description: True if the service could not read the file's text, and otherwise absent. The file can still be downloaded.
        name:
          type: string
          description: The file name. Absent after erasure.
        type:
          type: string
          description: The file type, detected from the content.
          example: application/pdf
        length:
          type: integer
          format: int64
          description: The size in bytes.
        sha256:
          type: string
          description: The hex SHA-256 of the file. Absent after erasure.
        review:
          type: string
          description: The review of the step that the file belongs to. Absent for a file on a case or meeting as a whole.
        step:
          type: string
        agency:
          type: string
          description: The agency, for a step that each involved agency answers.
        by:
          type: string
          description: Who uploaded the file.
        attached:
          type: string
          format: date-time
        earlier:
          type: array
          items:
            $ref: "#/components/schemas/AttachedFile"
          description: Earlier versions, newest first.
    DeclarationNames:
      type: object
      additionalProperties: false
      required:
      - names
      properties:
        names:
          type: array
          items:
            type: string
    CaseLinks:
      type: object
      additionalProperties: false
      required:
      - links
      properties:
        links:
          type: array
          items:
            $ref: "#/components/schemas/CaseLink"
    CaseLink:
      type: object
      additionalProperties: false
      required:
      - reference
      - reason
      - openedByMistake
      properties:
        reference:
          type: string
        reason:
          type: string
          enum:
          - same-family
          - same-incident
          - same-setting
          - other
        openedByMistake:
          type: boolean
    CaseLinkChange:
      oneOf:
      - $ref: "#/components/schemas/LinkCase"
      - $ref: "#/components/schemas/UnlinkCase"
      discriminator:
        propertyName: do
        mapping:
          link: "#/components/schemas/LinkCase"
          unlink: "#/components/schemas/UnlinkCase"
    LinkCase:
      type: object
      required:
      - do
      - reference
      - reason
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - link
        reference:
          type: string
          maxLength: 200
          description: The other case.
        reason:
          type: string
          enum:
          - same-family
          - same-incident
          - same-setting
          - other
    UnlinkCase:
      type: object
      required:
      - do
      - reference
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - unlink
        reference:
          type: string
          maxLength: 200
          description: The other case.
    SharedNotes:
      type: object
      additionalProperties: false
      required:
      - notes
      properties:
        notes:
          type: array
          items:
            $ref: "#/components/schemas/SharedNote"
    SharedNote:
      type: object
      additionalProperties: false
      required:
      - place
      - text
      - author
      - role
      - at
      properties:
        place:
          type: integer
          format: int64
        text:
          type: string
        author:
          type: string
        role:
          type: string
        at:
          type: string
          format: date-time
    SharedNoteEntry:
      type: object
      required:
      - text
      additionalProperties: false
      properties:
        text:
          type: string
          maxLength: 20000
        matchReason:
          type: string
          maxLength: 20000
          description: Why words that may identify a person can be shared.
    CaseChangedProblem:
      allOf:
      - $ref: "#/components/schemas/Problem"
      - type: object
        required:
        - current
        properties:
          current:
            $ref: "#/components/schemas/CaseFile"
    SuggestedAnswers:
      type: object
      additionalProperties: false
      required:
      - answers
      properties:
        answers:
          type: object
          additionalProperties:
            type: string
    MeetingCall:
      type: object
      required:
      - startsAt
      - mode
      additionalProperties: false
      properties:
        startsAt:
          $ref: "#/components/schemas/GivenWhen"
        mode:
          $ref: "#/components/schemas/Mode"
        basis:
          $ref: "#/components/schemas/Basis"
        happened:
          $ref: "#/components/schemas/GivenWhen"
        why:
          type: string
          maxLength: 20000
    Mode:
      type: string
      enum:
      - in-room
      - remote
    BusinessEntry:
      description: An operation on ordinary business, selected by `do`.
      oneOf:
      - $ref: "#/components/schemas/AddBusinessItem"
      - $ref: "#/components/schemas/ChangeBusinessItem"
      - $ref: "#/components/schemas/CloseBusinessItem"
      - $ref: "#/components/schemas/PutMotion"
      - $ref: "#/components/schemas/DeclareItemInterest"
      - $ref: "#/components/schemas/AgreeItemActions"
      - $ref: "#/components/schemas/SetStream"
      - $ref: "#/components/schemas/RecordQuestion"
      - $ref: "#/components/schemas/AnswerQuestion"
      - $ref: "#/components/schemas/WithdrawBusinessEntry"
      - $ref: "#/components/schemas/SubmitMeeting"
      - $ref: "#/components/schemas/PublishMeeting"
      - $ref: "#/components/schemas/UnpublishMeeting"
      discriminator:
        propertyName: do
        mapping:
          add-item: "#/components/schemas/AddBusinessItem"
          change-item: "#/components/schemas/ChangeBusinessItem"
          close-item: "#/components/schemas/CloseBusinessItem"
          put-motion: "#/components/schemas/PutMotion"
          declare-item-interest: "#/components/schemas/DeclareItemInterest"
          agree-item-actions: "#/components/schemas/AgreeItemActions"
          set-stream: "#/components/schemas/SetStream"
          record-question: "#/components/schemas/RecordQuestion"
          answer-question: "#/components/schemas/AnswerQuestion"
          withdraw-entry: "#/components/schemas/WithdrawBusinessEntry"
          submit-meeting: "#/components/schemas/SubmitMeeting"
          publish-meeting: "#/components/schemas/PublishMeeting"
          unpublish-meeting: "#/components/schemas/UnpublishMeeting"
    AddBusinessItem:
      description: Adds an item to the agenda.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - title
        properties:
          do:
            type: string
            enum:
            - add-item
          title:
            type: string
            maxLength: 200
          summary:
            type: string
            maxLength: 20000
          business:
            type: string
            maxLength: 200
            description: A kind of business of the body. Omit it for ordinary business.
          inPublic:
            type: boolean
            default: false
          exemption:
            type: string
            maxLength: 20000
            description: Why the item is not public. Required if the body meets in public.
          reference:
            type: string
            maxLength: 200
            description: A case or matter that the caller can open. Such an item is never public.
    ChangeBusinessItem:
      description: Replaces an item's details. The kind of business cannot change after a vote.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - item
        - title
        properties:
          do:
            type: string
            enum:
            - change-item
          item:
            type: string
            maxLength: 200
          title:
            type: string
            maxLength: 200
          summary:
            type: string
            maxLength: 20000
          business:
            type: string
            maxLength: 200
            description: A kind of business of the body. Omit it for ordinary business.
          inPublic:
            type: boolean
            default: false
          exemption:
            type: string
            maxLength: 20000
            description: Why the item is not public. Required if the body meets in public.
    CloseBusinessItem:
      description: Notes an item, defers it to the next meeting, refers it to another body or removes it.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - item
        - outcome
        properties:
          do:
            type: string
            enum:
            - close-item
          item:
            type: string
            maxLength: 200
          outcome:
            $ref: "#/components/schemas/ItemOutcome"
          to:
            type: string
            maxLength: 200
            description: The body that it is referred to.
          note:
            type: string
            maxLength: 20000
            description: Required to remove an item. The other body reads the note of a referral.
    PutMotion:
      description: Records a motion, carried or lost under the body's rules. Every voter present needs a ballot. Requires `If-Match`.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - item
        - wording
        properties:
          do:
            type: string
            enum:
            - put-motion
          item:
            type: string
            maxLength: 200
          wording:
            type: string
            maxLength: 20000
          votes:
            type: array
            items:
              $ref: "#/components/schemas/Vote"
          result:
            type: string
            enum:
            - carried
            - lost
            description: The result that the chair declared. Required if the policy sets no voting rule.
    DeclareItemInterest:
      description: Records that a person takes no part in an item.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - item
        - person
        properties:
          do:
            type: string
            enum:
            - declare-item-interest
          item:
            type: string
            maxLength: 200
          person:
            type: string
            minLength: 1
            maxLength: 80
    AgreeItemActions:
      description: Records actions in the matter of the body's year.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - item
        - actions
        properties:
          do:
            type: string
            enum:
            - agree-item-actions
          item:
            type: string
            maxLength: 200
          actions:
            type: array
            items:
              $ref: "#/components/schemas/NewAction"
    SetStream:
      description: Sets the link for watching a public meeting. Omit `link` to remove it.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        properties:
          do:
            type: string
            enum:
            - set-stream
          link:
            type: string
            maxLength: 20000
            description: Must start with https://
    RecordQuestion:
      description: Records a question from the public. It must have been received before the meeting started.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - asker
        - question
        properties:
          do:
            type: string
            enum:
            - record-question
          asker:
            type: string
            maxLength: 200
          question:
            type: string
            maxLength: 20000
    AnswerQuestion:
      description: Records the response to a question from the public.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - place
        - response
        properties:
          do:
            type: string
            enum:
            - answer-question
          place:
            type: integer
            format: int64
            minimum: 1
          response:
            type: string
            maxLength: 20000
    WithdrawBusinessEntry:
      description: Withdraws an outcome, motion, paper or question that was recorded by mistake.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - place
        properties:
          do:
            type: string
            enum:
            - withdraw-entry
          place:
            type: integer
            format: int64
            minimum: 1
    SubmitMeeting:
      description: Sends the public part to a second person, who then sends `publish-meeting`. Requires `If-Match`.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - checker
        properties:
          do:
            type: string
            enum:
            - submit-meeting
          checker:
            type: string
            maxLength: 80
            description: Another member of the body or of the business unit.
          reason:
            type: string
            maxLength: 20000
            description: Why what the search found can be published.
          lookedAtUnchecked:
            type: boolean
            description: Confirms that what could not be searched has been read.
    PublishMeeting:
      description: Publishes the current public items, papers, questions and confirmed minutes. Requires `If-Match`.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        properties:
          do:
            type: string
            enum:
            - publish-meeting
    UnpublishMeeting:
      description: Takes the meeting off the public page.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        properties:
          do:
            type: string
            enum:
            - unpublish-meeting
    NewBusinessItem:
      type: object
      required:
      - title
      properties:
        title:
          type: string
          maxLength: 200
        summary:
          type: string
          maxLength: 20000
        business:
          type: string
          maxLength: 200
          description: A kind of business of the body. Omit it for ordinary business.
        inPublic:
          type: boolean
          default: false
        exemption:
          type: string
          maxLength: 20000
          description: Why the item is not public. Required if the body meets in public.
        reference:
          type: string
          maxLength: 200
          description: A case or matter that the caller can open. Such an item is never public.
        matchReason:
          type: string
          maxLength: 20000
          description: Why words that may identify a person can be shared.
    ItemOutcome:
      type: string
      enum:
      - noted
      - deferred
      - referred
      - removed
    UpcomingBusiness:
      type: object
      additionalProperties: false
      required:
      - items
      - kindsOfBusiness
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/UpcomingItem"
        kindsOfBusiness:
          type: object
          additionalProperties:
            type: string
          description: Their names, by id.
    UpcomingItem:
      type: object
      additionalProperties: false
      required:
      - item
      - title
      - content
      properties:
        item:
          type: string
        title:
          type: string
        reference:
          type: string
        meeting:
          type: string
          description: Absent until a meeting is booked.
        startsAt:
          $ref: "#/components/schemas/When"
        content:
          type: array
          items:
            $ref: "#/components/schemas/ItemContent"
    MeetingBusiness:
      type: object
      additionalProperties: false
      required:
      - body
      - meeting
      - tag
      - meetsInPublic
      - items
      - hidden
      - questions
      properties:
        body:
          type: string
        meeting:
          type: string
        tag:
          type: string
        meetsInPublic:
          type: boolean
        items:
          type: array
          items:
            $ref: "#/components/schemas/BusinessItem"
        hidden:
          type: integer
          description: The number of items left out because of a conflict of interest.
        questions:
          type: array
          items:
            $ref: "#/components/schemas/PublicQuestion"
        stream:
          type: string
        published:
          type: string
          format: date-time
    BusinessItem:
      type: object
      additionalProperties: false
      required:
      - item
      - title
      - inPublic
      - quorum
      - votingRule
      - voters
      - interests
      - motions
      - actions
      - content
      properties:
        item:
          type: string
        title:
          type: string
        summary:
          type: string
        business:
          type: string
        inPublic:
          type: boolean
        exemption:
          type: string
        standing:
          type: string
          description: The id of the standing item in the framework.
        shows:
          type: string
          enum:
          - open-actions
          - overdue-actions
          description: The actions that are taken under this item. List them with `GET /actions`.
        reference:
          type: string
        referredBy:
          type: string
        carriedFrom:
          $ref: "#/components/schemas/When"
        quorum:
          $ref: "#/components/schemas/Quorum"
        votingRule:
          type: string
        voters:
          type: array
          items:
            $ref: "#/components/schemas/MotionVoter"
        interests:
          type: array
          items:
            type: string
        motions:
          type: array
          items:
            $ref: "#/components/schemas/Motion"
        outcome:
          $ref: "#/components/schemas/BusinessOutcome"
        actions:
          type: array
          items:
            $ref: "#/components/schemas/BusinessAction"
        content:
          type: array
          items:
            $ref: "#/components/schemas/ItemContent"
    ItemContent:
      type: object
      description: What a case or matter passed to the body with an item. Text that may identify a person is left out.
      additionalProperties: false
      required:
      - heading
      - lines
      properties:
        heading:
          type: string
        lines:
          type: array
          items:
            type: string
    MotionVoter:
      type: object
      additionalProperties: false
      required:
      - person
      - seat
      properties:
        person:
          type: string
        seat:
          type: string
        ballot:
          type: string
          enum:
          - aye
          - "no"
          - abstain
    Motion:
      type: object
      additionalProperties: false
      required:
      - place
      - wording
      - carried
      - effective
      - says
      - votes
      - caveats
      properties:
        place:
          type: integer
          format: int64
        wording:
          type: string
        carried:
          type: boolean
        effective:
          type: boolean
          description: False if it was withdrawn, or was reported and broke a rule.
        says:
          type: string
        votes:
          type: array
          items:
            $ref: "#/components/schemas/MotionVoter"
        caveats:
          type: array
          items:
            type: string
    BusinessOutcome:
      type: object
      additionalProperties: false
      required:
      - place
      - outcome
      properties:
        place:
          type: integer
          format: int64
        outcome:
          $ref: "#/components/schemas/ItemOutcome"
        to:
          type: string
        note:
          type: string
    BusinessAction:
      type: object
      additionalProperties: false
      required:
      - reference
      - action
      - what
      - owner
      - by
      properties:
        reference:
          type: string
        action:
          type: string
        what:
          type: string
        owner:
          type: string
        by:
          type: string
          format: date
    PublicQuestion:
      type: object
      additionalProperties: false
      required:
      - place
      - received
      - asker
      - question
      properties:
        place:
          type: integer
          format: int64
        received:
          $ref: "#/components/schemas/When"
        asker:
          type: string
        question:
          type: string
        response:
          type: string
    MeetingEntry:
      description: A meeting operation, selected by `do`.
      oneOf:
      - $ref: "#/components/schemas/ListItem"
      - $ref: "#/components/schemas/MoveMeeting"
      - $ref: "#/components/schemas/CallOffMeeting"
      - $ref: "#/components/schemas/SetJoiningLink"
      - $ref: "#/components/schemas/SetMeetingDetails"
      - $ref: "#/components/schemas/AnswerInvitation"
      - $ref: "#/components/schemas/Arrive"
      - $ref: "#/components/schemas/Depart"
      - $ref: "#/components/schemas/TakeChair"
      - $ref: "#/components/schemas/DeclareInterest"
      - $ref: "#/components/schemas/Invite"
      - $ref: "#/components/schemas/EndInvitation"
      - $ref: "#/components/schemas/DecideItem"
      - $ref: "#/components/schemas/DisagreeOnItem"
      - $ref: "#/components/schemas/CorrectAttendance"
      - $ref: "#/components/schemas/Erase"
      discriminator:
        propertyName: do
        mapping:
          list-item: "#/components/schemas/ListItem"
          move-meeting: "#/components/schemas/MoveMeeting"
          call-off-meeting: "#/components/schemas/CallOffMeeting"
          set-joining-link: "#/components/schemas/SetJoiningLink"
          set-meeting-details: "#/components/schemas/SetMeetingDetails"
          answer-invitation: "#/components/schemas/AnswerInvitation"
          arrive: "#/components/schemas/Arrive"
          depart: "#/components/schemas/Depart"
          take-chair: "#/components/schemas/TakeChair"
          declare-interest: "#/components/schemas/DeclareInterest"
          invite: "#/components/schemas/Invite"
          end-invitation: "#/components/schemas/EndInvitation"
          decide-item: "#/components/schemas/DecideItem"
          disagree-on-item: "#/components/schemas/DisagreeOnItem"
          correct-attendance: "#/components/schemas/CorrectAttendance"
          erase: "#/components/schemas/Erase"
    DutyEntry:
      description: An operation on a standing duty, selected by `do`.
      oneOf:
      - $ref: "#/components/schemas/DoDuty"
      - $ref: "#/components/schemas/TakeBackDuty"
      - $ref: "#/components/schemas/Erase"
      discriminator:
        propertyName: do
        mapping:
          do-duty: "#/components/schemas/DoDuty"
          take-back-duty: "#/components/schemas/TakeBackDuty"
          erase: "#/components/schemas/Erase"
    DoDuty:
      description: Records the duty as done. Sent by its owner, or reported by the business unit on their behalf. From version 2026-12-30, a duty that opens a matter can only be reported, with the date of the work.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        properties:
          do:
            type: string
            enum:
            - do-duty
          note:
            type: string
            maxLength: 20000
            description: What was done, and where the evidence can be found. Required from version 2026-12-30.
          covers:
            $ref: "#/components/schemas/GivenDay"
            description: For a duty that is met by a report on a period, any day of that period. Required from version 2026-12-30.
    TakeBackDuty:
      description: Withdraws an entry recorded by mistake. It stays in the journal but no longer counts.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - place
        properties:
          do:
            type: string
            enum:
            - take-back-duty
          place:
            type: integer
            format: int64
            minimum: 1
    ListItem:
      description: Adds a review step to the agenda.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - reference
        - review
        - step
        properties:
          do:
            type: string
            enum:
            - list-item
          reference:
            type: string
            maxLength: 200
          review:
            type: string
            maxLength: 200
          step:
            type: string
            maxLength: 200
    MoveMeeting:
      description: Reschedules the meeting, with everything planned for it.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - startsAt
        properties:
          do:
            type: string
            enum:
            - move-meeting
          startsAt:
            $ref: "#/components/schemas/GivenWhen"
    CallOffMeeting:
      description: Cancels the meeting, and the plans that depend on it.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - reason
        properties:
          do:
            type: string
            enum:
            - call-off-meeting
          reason:
            type: string
            maxLength: 20000
    SetJoiningLink:
      description: |
        Sets the online joining link, which is sent to the calendars of all expected attendees. Omit `link` to remove
        it.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        properties:
          do:
            type: string
            enum:
            - set-joining-link
          link:
            type: string
            maxLength: 20000
            description: Must start with https://
            example: https://video.example.org/j/1
    SetMeetingDetails:
      description: |
        Replaces the venue, length and joining link, and updates the calendars of all expected attendees. A field that
        is omitted is removed.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        properties:
          do:
            type: string
            enum:
            - set-meeting-details
          place:
            type: string
            maxLength: 200
            example: Room 2, Civic Offices
          minutes:
            type: integer
            minimum: 1
            maximum: 720
            example: 90
          link:
            type: string
            maxLength: 20000
            description: Must start with https://
    AnswerInvitation:
      description: |
        Records whether an expected attendee will come. Users reply for themselves; the business unit can reply for
        others. Rescheduling the meeting asks for new replies.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - person
        - comes
        properties:
          do:
            type: string
            enum:
            - answer-invitation
          person:
            type: string
            minLength: 1
            maxLength: 80
          comes:
            type: boolean
            description: False means that they send apologies.
          deputy:
            type: string
            minLength: 1
            maxLength: 80
            description: The person attending in their place, from their `deputies`.
    Arrive:
      description: Records an arrival.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - person
        - as
        - mode
        properties:
          do:
            type: string
            enum:
            - arrive
          person:
            type: string
            minLength: 1
            maxLength: 80
          as:
            $ref: "#/components/schemas/AttendanceClass"
          mode:
            $ref: "#/components/schemas/Mode"
          seat:
            type: string
            maxLength: 200
            description: The seat taken, by a member or deputy.
    Depart:
      description: Records a departure.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - person
        properties:
          do:
            type: string
            enum:
            - depart
          person:
            type: string
            minLength: 1
            maxLength: 80
    TakeChair:
      description: |
        An attendee takes the chair until they leave or another takes over. If the framework says who chairs,
        decisions require a chair. Eligibility is checked for each item.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - person
        properties:
          do:
            type: string
            enum:
            - take-chair
          person:
            type: string
            minLength: 1
            maxLength: 80
    DeclareInterest:
      description: Declares that a person has an interest in an item and takes no part in it. This is also a conflict of interest in the case, and removes their access to it.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - item
        - person
        properties:
          do:
            type: string
            enum:
            - declare-interest
          item:
            type: string
            maxLength: 200
          person:
            type: string
            minLength: 1
            maxLength: 80
    Invite:
      description: Invites a person to one item. The invitation gives access to that item only, until it is concluded or the day of the meeting ends.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - item
        - person
        properties:
          do:
            type: string
            enum:
            - invite
          item:
            type: string
            maxLength: 200
          person:
            type: string
            minLength: 1
            maxLength: 80
    EndInvitation:
      description: Withdraws an invitation to an item.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - item
        - person
        properties:
          do:
            type: string
            enum:
            - end-invitation
          item:
            type: string
            maxLength: 200
          person:
            type: string
            minLength: 1
            maxLength: 80
    DecideItem:
      description: |
        Records the body's decision on an item, or settles a disagreement escalated to this body. Votes record dissent
        by name. Requires `If-Match`.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - item
        - option
        properties:
          do:
            type: string
            enum:
            - decide-item
          item:
            type: string
            maxLength: 200
          option:
            type: string
            maxLength: 200
          answers:
            $ref: "#/components/schemas/AnswerMap"
          votes:
            type: array
            items:
              $ref: "#/components/schemas/Vote"
          adopts:
            type: integer
            format: int64
            minimum: 1
            description: The sequence number of an earlier report that had no effect and that this decision adopts.
          dissentReasons:
            type: string
            maxLength: 20000
            description: The reasons of those who voted against.
    DisagreeOnItem:
      description: |
        Records that the body cannot agree on an item, and escalates it: from the decision makers to the first level,
        or from one level to the next. `option` and `answers` keep the proposal for whoever settles it. They may be
        incomplete, take no documents and set no case facts. Requires `If-Match`.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - item
        - reason
        properties:
          do:
            type: string
            enum:
            - disagree-on-item
          item:
            type: string
            maxLength: 200
          reason:
            type: string
            maxLength: 20000
          votes:
            type: array
            items:
              $ref: "#/components/schemas/Vote"
          option:
            type: string
            maxLength: 200
            description: The outcome that was proposed.
          answers:
            $ref: "#/components/schemas/AnswerMap"
    CorrectAttendance:
      description: Withdraws an incorrect arrival, by its sequence number in the body's journal. Requires `If-Match`.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - place
        properties:
          do:
            type: string
            enum:
            - correct-attendance
          place:
            type: integer
            format: int64
            minimum: 1
    Vote:
      type: object
      required:
      - person
      - seat
      - ballot
      additionalProperties: false
      properties:
        person:
          type: string
          minLength: 1
          maxLength: 80
        seat:
          type: string
          maxLength: 200
          description: The voter's seat. `casting vote` is the chair's second vote in a tie, if the framework provides one.
        ballot:
          type: string
          enum:
          - aye
          - "no"
          - abstain
    AttendanceClass:
      type: string
      enum:
      - member
      - deputy
      - in-attendance
      - invitee
      - presenter
    Packs:
      type: object
      additionalProperties: false
      required:
      - packs
      - fresh
      - mayMake
      properties:
        packs:
          type: array
          items:
            $ref: "#/components/schemas/PackLine"
        fresh:
          type: integer
          description: The number of parts added since the last pack. Counted only for users who may create a pack.
        mayMake:
          type: boolean
    SendPack:
      type: object
      additionalProperties: false
      properties:
        answers:
          $ref: "#/components/schemas/AnswerMap"
    PackDispatch:
      type: object
      additionalProperties: false
      required:
      - packs
      - omitted
      - recipients
      - tasks
      - asks
      properties:
        packs:
          type: integer
          description: The number of packs that are finished or sent, counting supplements.
        sent:
          type: string
          format: date-time
          description: When the latest pack was sent.
        omitted:
          type: integer
          description: The number of papers added since the last pack was created.
        recipients:
          type: array
          items:
            $ref: "#/components/schemas/PackRecipient"
        tasks:
          type: array
          items:
            $ref: "#/components/schemas/PackTask"
        asks:
          type: array
          items:
            type: string
          description: The ids of the questions to answer when sending.
    PackRecipient:
      type: object
      additionalProperties: false
      required:
      - person
      - name
      - emailed
      properties:
        person:
          type: string
        name:
          type: string
        emailed:
          type: boolean
          description: Whether sending emails them. False without an address or a mail server.
    PackTask:
      type: object
      additionalProperties: false
      required:
      - reference
      - review
      - step
      properties:
        reference:
          type: string
        review:
          type: string
        step:
          type: string
        obstacle:
          type: string
          description: Why sending the pack will not complete this step.
    PackLine:
      type: object
      additionalProperties: false
      required:
      - number
      - made
      - by
      - pages
      properties:
        number:
          type: integer
          description: "1 for the first pack; higher numbers are supplements."
        made:
          type: string
          format: date-time
        by:
          type: string
        pages:
          type: integer
          description: "0 while it is being generated."
    Pack:
      type: object
      additionalProperties: false
      required:
      - number
      - title
      - marking
      - made
      - pages
      - frontSheet
      - parts
      properties:
        number:
          type: integer
        title:
          type: string
        marking:
          type: string
          description: The protective marking of each page.
        made:
          type: string
          format: date-time
        pages:
          type: integer
          description: "0 while it is being generated."
        pdf:
          $ref: "#/components/schemas/PackFile"
        frontSheet:
          type: array
          items:
            $ref: "#/components/schemas/FrontSection"
          description: The meeting, then for each case the person, incident, decision, returns and parallel proceedings. Empty for a pack that was created without a front sheet.
        parts:
          type: array
          items:
            $ref: "#/components/schemas/PackPart"
    FrontSection:
      type: object
      additionalProperties: false
      required:
      - lines
      properties:
        heading:
          type: string
        lines:
          type: array
          items:
            $ref: "#/components/schemas/FrontLine"
    FrontLine:
      type: object
      additionalProperties: false
      required:
      - label
      - text
      - warning
      properties:
        label:
          type: string
        text:
          type: string
        warning:
          type: boolean
          description: Whether the line is emphasised, as for a return that was not received.
    PackNote:
      type: object
      required:
      - part
      additionalProperties: false
      properties:
        part:
          type: integer
          format: int32
          minimum: 1
          description: The position in the pack's `parts`, starting at 1.
        text:
          type: string
          maxLength: 10000
          description: Replaces the previous note. Omit to delete it.
    PackFile:
      type: object
      description: The status of the PDF. Absent until it is requested.
      additionalProperties: false
      required:
      - state
      - done
      - parts
      - percent
      properties:
        state:
          type: string
          enum:
          - waits
          - made
          - failed
        done:
          type: integer
          description: The number of parts completed.
        parts:
          type: integer
        percent:
          type: integer
          description: The share of the work that is done. 0 while the PDF is queued.
        failure:
          type: string
          description: Why it failed, as a message for the user.
    PackPart:
      type: object
      additionalProperties: false
      required:
      - firstPage
      - pages
      - shown
      - passages
      properties:
        firstPage:
          type: integer
          description: "0 if the part is not in the PDF."
        pages:
          type: integer
        shown:
          type: boolean
          description: Whether the caller may read the part. For hidden parts, only the pages are given.
        title:
          type: string
        source:
          type: string
          description: The part's author and date.
        reference:
          type: string
          description: The case reference. Absent for a part that belongs to the meeting itself.
        file:
          type: string
          description: The id of an attached file, which can be downloaded from the files of the case or meeting.
        notPrinted:
          type: string
          description: Why that file is not in the PDF.
        remarks:
          type: string
          description: How the printed pages differ from that file, such as a simplified layout or omitted comments.
        note:
          type: string
          description: The caller's private note on the part.
        passages:
          type: array
          items:
            $ref: "#/components/schemas/Passage"
    Passage:
      type: object
      description: A paragraph, a question with its answer, or a table.
      additionalProperties: false
      required:
      - heads
      - rows
      - onPages
      properties:
        question:
          type: string
        text:
          type: string
        heads:
          type: array
          items:
            type: string
          description: The column headings, for a table.
        rows:
          type: array
          items:
            type: array
            items:
              type: string
        onPages:
          type: array
          items:
            type: integer
          description: The page of each row, or of the whole passage.
    Meetings:
      type: object
      additionalProperties: false
      required:
      - meetings
      properties:
        meetings:
          type: array
          items:
            $ref: "#/components/schemas/MeetingRow"
    Bodies:
      type: object
      additionalProperties: false
      required:
      - bodies
      properties:
        bodies:
          type: array
          items:
            $ref: "#/components/schemas/BodyRow"
    BodyRow:
      type: object
      additionalProperties: false
      required:
      - body
      - name
      properties:
        body:
          type: string
        name:
          type: string
    Body:
      type: object
      additionalProperties: false
      required:
      - body
      - name
      - day
      - tag
      - programme
      - duties
      - agenda
      - names
      properties:
        body:
          type: string
          description: Empty for the duties that belong to no body.
        name:
          type: string
        day:
          type: string
          format: date
          description: The date that the response applies to.
        tag:
          type: string
          description: The ETag, without its quotation marks.
        programme:
          type: array
          items:
            $ref: "#/components/schemas/Recurring"
          description: The body's held, scheduled and missing meetings.
        duties:
          type: array
          items:
            $ref: "#/components/schemas/StandingDuty"
        agenda:
          type: array
          items:
            $ref: "#/components/schemas/AgendaItem"
          description: The body's standing agenda items, for all months.
        names:
          type: object
          additionalProperties:
            type: string
    Recurring:
      type: object
      description: One occurrence of a requirement outside any review, and its status.
      additionalProperties: false
      required:
      - rule
      - owes
      - state
      - by
      - says
      properties:
        rule:
          $ref: "#/components/schemas/Rule"
        owes:
          $ref: "#/components/schemas/Owes"
        state:
          type: string
          enum:
          - kept
          - set
          - open
          - overdue
          - missed
          - unusual
        by:
          type: string
          format: date
          description: The due date (inclusive).
        says:
          type: string
    Duties:
      type: object
      additionalProperties: false
      required:
      - duties
      properties:
        duties:
          type: array
          items:
            $ref: "#/components/schemas/StandingDuty"
    StandingDuty:
      type: object
      additionalProperties: false
      required:
      - duty
      - name
      - rule
      - owner
      - often
      - tells
      - standing
      - done
      - mayRecord
      - work
      properties:
        duty:
          type: string
        name:
          type: string
        body:
          type: string
          description: The body that the duty belongs to. Absent if there is none.
        rule:
          $ref: "#/components/schemas/Rule"
        owner:
          $ref: "#/components/schemas/Owes"
        often:
          type: array
          items:
            type: string
          description: The frequency, as text.
        tells:
          type: array
          items:
            type: string
          description: The recipients of the outcome.
        standing:
          type: array
          items:
            $ref: "#/components/schemas/Recurring"
        done:
          type: array
          items:
            $ref: "#/components/schemas/DutyDone"
        mayRecord:
          type: boolean
          description: Whether the caller may record the duty as done.
        opens:
          type: string
          description: The type of matter in which the work is done. Finishing one, or sending its report, meets the duty.
        work:
          type: array
          items:
            $ref: "#/components/schemas/DutyWork"
        due:
          type: string
          format: date
          description: The last day of the oldest period that is still owed. A missed period is owed until the duty is done for it or a later one. Absent if nothing is due.
    DutyWork:
      type: object
      description: A matter that met the duty.
      additionalProperties: false
      required:
      - reference
      - "on"
      properties:
        reference:
          type: string
        "on":
          type: string
          format: date
        covers:
          type: string
          format: date
          description: The last day of the period that its report covers.
    DutyDone:
      type: object
      additionalProperties: false
      required:
      - place
      - happened
      - by
      - gaps
      properties:
        place:
          type: integer
          format: int64
          description: The sequence number of its journal entry.
        happened:
          $ref: "#/components/schemas/When"
        by:
          type: string
        note:
          type: string
          description: The evidence.
        covers:
          type: string
          format: date
          description: The last day of the period that the report covers.
        gaps:
          type: array
          items:
            type: string
          description: What a client of an earlier version left out.
    AgendaItem:
      type: object
      additionalProperties: false
      required:
      - item
      - name
      - rule
      - months
      - publicity
      properties:
        item:
          type: string
        name:
          type: string
        rule:
          $ref: "#/components/schemas/Rule"
        months:
          type: array
          description: The months in which the item is on the agenda, numbered from 1. Empty means every meeting.
          items:
            type: integer
            minimum: 1
            maximum: 12
        publicity:
          type: string
          enum:
          - public
          - exempt
          - not-set
          description: Only public items are shown to the public.
        because:
          type: string
          description: The reason for the exemption.
    Attendance:
      type: object
      additionalProperties: false
      required:
      - members
      properties:
        members:
          type: array
          items:
            $ref: "#/components/schemas/AttendedRow"
    AttendedRow:
      type: object
      additionalProperties: false
      required:
      - person
      - name
      - seats
      - meetings
      - came
      - apologies
      - deputies
      properties:
        person:
          type: string
        name:
          type: string
        seats:
          type: array
          items:
            type: string
        meetings:
          type: integer
          description: The number of meetings held while the member had a seat.
        came:
          type: integer
        apologies:
          type: integer
          description: The number of meetings missed with apologies.
        deputies:
          type: integer
          description: The number of those meetings to which the member sent a deputy.
    MinutesEntry:
      description: An operation on minutes, selected by `do`.
      oneOf:
      - $ref: "#/components/schemas/WriteMinutes"
      - $ref: "#/components/schemas/SendMinutes"
      - $ref: "#/components/schemas/ConfirmMinutes"
      - $ref: "#/components/schemas/ReturnMinutes"
      discriminator:
        propertyName: do
        mapping:
          write-minutes: "#/components/schemas/WriteMinutes"
          send-minutes: "#/components/schemas/SendMinutes"
          confirm-minutes: "#/components/schemas/ConfirmMinutes"
          return-minutes: "#/components/schemas/ReturnMinutes"
    WriteMinutes:
      description: Adds text alongside a part generated from the journal. Business unit only. After the minutes are confirmed, this starts the next version.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - part
        - seen
        properties:
          do:
            type: string
            enum:
            - write-minutes
          part:
            type: string
            maxLength: 200
          text:
            type: string
            maxLength: 20000
            description: The complete text. Omit to clear it.
          seen:
            type: string
            maxLength: 200
            description: The `mark` last read for the part. If a colleague has since changed the part, nothing is recorded and the response is 412.
    SendMinutes:
      description: Sends the minutes for confirmation. Business unit only.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        properties:
          do:
            type: string
            enum:
            - send-minutes
          chair:
            type: string
            minLength: 1
            maxLength: 80
            description: One of `chairs`. Defaults to the first.
    ConfirmMinutes:
      description: Confirms the minutes. For the person they were sent to.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - place
        properties:
          do:
            type: string
            enum:
            - confirm-minutes
          place:
            type: integer
            format: int64
            minimum: 1
            description: The `place` last read from `sent`.
    ReturnMinutes:
      description: Returns the minutes for changes. For the person they were sent to.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - place
        - reason
        properties:
          do:
            type: string
            enum:
            - return-minutes
          place:
            type: integer
            format: int64
            minimum: 1
          reason:
            type: string
            maxLength: 20000
    WaitingMinutes:
      type: object
      additionalProperties: false
      required:
      - minutes
      properties:
        minutes:
          type: array
          items:
            $ref: "#/components/schemas/WaitingMinutesRow"
    WaitingMinutesRow:
      type: object
      additionalProperties: false
      required:
      - body
      - bodyName
      - meeting
      - startsAt
      - back
      properties:
        body:
          type: string
        bodyName:
          type: string
        meeting:
          type: string
        startsAt:
          $ref: "#/components/schemas/When"
        back:
          type: boolean
          description: True if the minutes were returned for changes, false if they await confirmation.
    Minutes:
      type: object
      additionalProperties: false
      required:
      - body
      - bodyName
      - meeting
      - startsAt
      - version
      - confirmed
      - state
      - parts
      - leftOut
      - writes
      - confirms
      - chairs
      properties:
        body:
          type: string
        bodyName:
          type: string
        meeting:
          type: string
        startsAt:
          $ref: "#/components/schemas/When"
        version:
          type: integer
          description: "0 if no minutes are available to the caller yet."
        confirmed:
          type: integer
          description: The number of confirmed versions.
        state:
          type: string
          enum:
          - none
          - draft
          - sent
          - confirmed
        sent:
          $ref: "#/components/schemas/MinutesSending"
        back:
          type: string
          description: The reason why the minutes were returned.
        parts:
          type: array
          items:
            $ref: "#/components/schemas/MinutesPart"
        leftOut:
          type: integer
          description: The number of items omitted because the caller cannot access their cases.
        writes:
          type: boolean
          description: Whether the caller may edit the minutes.
        confirms:
          type: boolean
          description: Whether the minutes await the caller's confirmation.
        chairs:
          type: array
          items:
            $ref: "#/components/schemas/MinutesConfirmer"
          description: The people that the minutes can be sent to.
    MinutesSending:
      type: object
      additionalProperties: false
      required:
      - place
      - at
      - chair
      properties:
        place:
          type: integer
          format: int64
          description: The sequence number of the entry in the body's journal that sent the minutes.
        at:
          type: string
          format: date-time
        chair:
          type: string
          description: The name of the person who confirms the minutes.
        confirmed:
          type: string
          format: date-time
        hash:
          type: string
          description: The hex hash of that entry, once the minutes are confirmed.
    MinutesConfirmer:
      type: object
      additionalProperties: false
      required:
      - person
      - name
      properties:
        person:
          type: string
        name:
          type: string
        awayUntil:
          type: string
          format: date
          description: Their last day of absence, if they are away today.
    MinutesPart:
      type: object
      additionalProperties: false
      required:
      - part
      - title
      - says
      - now
      - text
      - mark
      properties:
        part:
          type: string
          description: The part's id. For an agenda item, this is the item's id.
        title:
          type: string
        says:
          type: array
          items:
            $ref: "#/components/schemas/Passage"
          description: The text generated from the journal when the minutes were sent.
        now:
          type: array
          items:
            $ref: "#/components/schemas/Passage"
          description: The text generated from the journal today, if different.
        text:
          type: string
          description: The text added by the business unit.
        mark:
          type: string
          description: The version marker of that text.
    Expected:
      type: object
      additionalProperties: false
      required:
      - person
      - name
      - seats
      - deputies
      properties:
        person:
          type: string
        name:
          type: string
        seats:
          type: array
          items:
            type: string
        comes:
          type: boolean
          description: The person's reply. Absent if they have not replied.
        deputy:
          type: string
          description: The person id of the deputy attending in their place.
        deputies:
          type: array
          items:
            type: string
          description: The person ids of their eligible deputies.
    Meeting:
      type: object
      additionalProperties: false
      required:
      - body
      - bodyName
      - meeting
      - startsAt
      - mode
      - tag
      - present
      - left
      - items
      - agenda
      - seats
      - maySit
      - history
      - names
      - expected
      properties:
        body:
          type: string
        bodyName:
          type: string
        meeting:
          type: string
        startsAt:
          $ref: "#/components/schemas/When"
        mode:
          $ref: "#/components/schemas/Mode"
        tag:
          type: string
        present:
          type: array
          items:
            $ref: "#/components/schemas/Attendee"
        left:
          type: array
          items:
            $ref: "#/components/schemas/Attendee"
        chair:
          type: string
          description: The person in the chair, if any.
        items:
          type: array
          items:
            $ref: "#/components/schemas/MeetingItem"
        agenda:
          type: array
          items:
            $ref: "#/components/schemas/AgendaItem"
          description: The agenda items that the framework requires in addition to cases.
        seats:
          type: array
          items:
            $ref: "#/components/schemas/Seat"
        maySit:
          type: array
          items:
            $ref: "#/components/schemas/Candidate"
        history:
          type: array
          items:
            $ref: "#/components/schemas/Entry"
        names:
          type: object
          additionalProperties:
            type: string
        joiningLink:
          type: string
          description: The online joining link. Shown to expected attendees and users who administer the body's meetings.
        place:
          type: string
          description: The room or address. Shown to the same users as the joining link.
        minutes:
          type: integer
          description: The length. Without it, calendars show one hour.
        expected:
          type: array
          items:
            $ref: "#/components/schemas/Expected"
          description: The expected attendees and their replies. Users who do not administer the body's meetings see only themselves.
    Attendee:
      type: object
      additionalProperties: false
      required:
      - person
      - name
      - as
      - mode
      properties:
        person:
          type: string
        name:
          type: string
        agency:
          type: string
        seat:
          type: string
        as:
          $ref: "#/components/schemas/AttendanceClass"
        mode:
          $ref: "#/components/schemas/Mode"
    MeetingItem:
      type: object
      additionalProperties: false
      required:
      - item
      - reference
      - title
      - review
      - step
      - stepName
      - quorum
      - chair
      - mayChair
      - takingPart
      - withdrawn
      - invited
      properties:
        item:
          type: string
        reference:
          type: string
        title:
          type: string
        review:
          type: string
        step:
          type: string
        stepName:
          type: string
        quorum:
          $ref: "#/components/schemas/Quorum"
        chair:
          type: string
          description: A description of who chairs the item.
        mayChair:
          type: array
          items:
            type: string
          description: The person ids of the participants who may chair the item.
        underChair:
          description: The reasons why the item cannot be decided under the current chair.
          allOf:
          - $ref: "#/components/schemas/Reason"
        takingPart:
          type: array
          items:
            $ref: "#/components/schemas/Attendee"
        withdrawn:
          type: integer
          description: The number of people who withdraw because of an interest.
        concluded:
          type: string
        invited:
          type: array
          items:
            type: string
          description: The person ids of those invited to the item.
    Quorum:
      type: object
      additionalProperties: false
      required:
      - state
      - says
      - needs
      - notCounted
      properties:
        state:
          type: string
          enum:
          - quorate
          - not-quorate
          - not-set
        says:
          type: string
        needs:
          type: array
          items:
            $ref: "#/components/schemas/QuorumNeed"
        notCounted:
          type: array
          items:
            $ref: "#/components/schemas/NotCounted"
    QuorumNeed:
      type: object
      additionalProperties: false
      required:
      - label
      - needed
      - here
      - met
      - metBy
      - says
      properties:
        label:
          type: string
        needed:
          type: integer
        here:
          type: integer
        met:
          type: boolean
        metBy:
          type: array
          items:
            type: string
        says:
          type: string
    NotCounted:
      type: object
      additionalProperties: false
      required:
      - attendee
      - says
      properties:
        attendee:
          $ref: "#/components/schemas/Attendee"
        says:
          type: string
    Seat:
      type: object
      additionalProperties: false
      required:
      - id
      - name
      - places
      - deputyAllowed
      - counts
      - votes
      properties:
        id:
          type: string
        name:
          type: string
        agency:
          type: string
        places:
          type: integer
        deputyAllowed:
          type: boolean
        counts:
          type: boolean
          description: Whether the seat counts towards the quorum.
        votes:
          type: boolean
          description: Whether the seat has a vote.
    Candidate:
      type: object
      additionalProperties: false
      required:
      - person
      - name
      - agency
      - seats
      - capacity
      properties:
        person:
          type: string
        name:
          type: string
        agency:
          type: string
        seats:
          type: array
          items:
            type: string
        capacity:
          type: string
    MeetingChangedProblem:
      allOf:
      - $ref: "#/components/schemas/Problem"
      - type: object
        required:
        - current
        properties:
          current:
            $ref: "#/components/schemas/Meeting"
    BusinessChangedProblem:
      allOf:
      - $ref: "#/components/schemas/Problem"
      - type: object
        required:
        - current
        properties:
          current:
            $ref: "#/components/schemas/MeetingBusiness"
    Mail:
      type: object
      additionalProperties: false
      required:
      - daily
      - notSent
      - unreached
      properties:
        address:
          type: string
          description: The caller's work email address.
        daily:
          type: boolean
          description: Whether the caller gets a daily digest.
        notSent:
          type: array
          items:
            $ref: "#/components/schemas/MailNotSent"
        unreached:
          type: array
          items:
            $ref: "#/components/schemas/Unreached"
          description: People who have a role today but no email address.
    MailNotSent:
      type: object
      additionalProperties: false
      required:
      - mail
      - person
      - references
      - says
      - remedy
      - since
      properties:
        mail:
          type: string
        person:
          type: string
        references:
          type: array
          items:
            type: string
          description: The related cases that the caller can access.
        says:
          type: string
          description: The reason for the failure.
        remedy:
          type: string
        since:
          type: string
          format: date-time
        next:
          type: string
          format: date-time
          description: The time of the next retry. If absent, manual follow-up is needed.
    Unreached:
      type: object
      additionalProperties: false
      required:
      - person
      - name
      properties:
        person:
          type: string
        name:
          type: string
    MailChoice:
      type: object
      required:
      - daily
      additionalProperties: false
      properties:
        daily:
          type: boolean
    MailAgain:
      type: object
      required:
      - mail
      additionalProperties: false
      properties:
        mail:
          type: string
          maxLength: 200
    ChangeKind:
      type: string
      description: The type of change to a case.
      enum:
      - case-referred
      - review-opened
      - step-done
      - decision-made
      - action-changed
      - answers-erased
      - case-changed
    ProgramToTell:
      type: object
      required:
      - address
      additionalProperties: false
      properties:
        address:
          type: string
          maxLength: 2000
          description: The webhook URL, which must use https and accept a POST from anywhere.
        kinds:
          type: array
          description: The types of change to send. Omitted or empty means all.
          items:
            $ref: "#/components/schemas/ChangeKind"
    ChangeToTell:
      type: object
      required:
      - change
      additionalProperties: false
      properties:
        change:
          type: string
          maxLength: 200
    Callbacks:
      type: object
      additionalProperties: false
      required:
      - callbacks
      - notTold
      properties:
        callbacks:
          type: array
          items:
            $ref: "#/components/schemas/Callback"
        notTold:
          type: array
          items:
            $ref: "#/components/schemas/NotTold"
          description: Failed deliveries, newest first.
        made:
          $ref: "#/components/schemas/CallbackSecret"
    Callback:
      type: object
      additionalProperties: false
      required:
      - callback
      - server
      - kinds
      - by
      - since
      - silent
      properties:
        callback:
          type: string
        server:
          type: string
          description: The host in the webhook URL.
        kinds:
          type: array
          items:
            $ref: "#/components/schemas/ChangeKind"
        by:
          type: string
          description: Who registered the webhook.
        since:
          type: string
          format: date-time
        silent:
          type: boolean
          description: Whether nothing is sent because that user no longer has a role in the partnership.
    NotTold:
      type: object
      additionalProperties: false
      required:
      - change
      - server
      - says
      - why
      - since
      properties:
        change:
          type: string
        server:
          type: string
        says:
          type: string
          description: A description of the change.
        reference:
          type: string
          description: The case reference, if the caller can access the case.
        why:
          type: string
        since:
          type: string
          format: date-time
        next:
          type: string
          format: date-time
          description: The time of the next retry. If absent, manual follow-up is needed.
    CallbackSecret:
      type: object
      description: The secret for verifying message signatures. Returned only once.
      additionalProperties: false
      required:
      - callback
      - secret
      properties:
        callback:
          type: string
        secret:
          type: string
          example: whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw
    ToldChange:
      type: object
      description: |
        The webhook payload, sent with the headers `webhook-id` (unchanged on retries), `webhook-timestamp` and
        `webhook-signature`. The receiver acknowledges it with a status from 200 to 299.
      required:
      - id
      - kind
      - time
      - partnership
      - link
      properties:
        id:
          type: string
          description: The ids for one case sort in the order of its changes.
        kind:
          type: string
          description: A `ChangeKind`, or `program-told` in the first message, which concerns no case.
        time:
          type: string
          format: date-time
          description: When the change was recorded.
        partnership:
          type: string
        reference:
          type: string
        link:
          type: string
          format: uri
          description: The case's URL in this API.
    OrganisationEntry:
      oneOf:
      - $ref: "#/components/schemas/AddOrganisation"
      - $ref: "#/components/schemas/ChangeOrganisation"
      - $ref: "#/components/schemas/AddOrganisationContact"
      discriminator:
        propertyName: do
        mapping:
          add-organisation: "#/components/schemas/AddOrganisation"
          change-organisation: "#/components/schemas/ChangeOrganisation"
          add-contact: "#/components/schemas/AddOrganisationContact"
    AddOrganisation:
      type: object
      description: Adds an organisation, optionally with its first contact.
      required:
      - do
      - agency
      - name
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - add-organisation
        agency:
          type: string
          maxLength: 200
          description: The framework's agency that it comes under. Empty for none.
        name:
          type: string
          maxLength: 120
        location:
          type: string
          maxLength: 60
          description: A town or postcode, required if another has the same name.
        mailbox:
          type: string
          maxLength: 200
          description: The team mailbox.
        telephone:
          type: string
          maxLength: 200
        contact:
          $ref: "#/components/schemas/NewContact"
    ChangeOrganisation:
      type: object
      description: Replaces all the details of an organisation.
      required:
      - do
      - organisation
      - agency
      - name
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - change-organisation
        organisation:
          type: string
          maxLength: 200
          description: The organisation's id.
        agency:
          type: string
          maxLength: 200
          description: The framework's agency that it comes under. Empty for none.
        name:
          type: string
          maxLength: 120
        location:
          type: string
          maxLength: 60
          description: A town or postcode, required if another has the same name.
        mailbox:
          type: string
          maxLength: 200
          description: The team mailbox.
        telephone:
          type: string
          maxLength: 200
        archived:
          type: boolean
    AddOrganisationContact:
      type: object
      description: Appoints the known person with this email address, or invites a new one.
      required:
      - do
      - organisation
      - name
      - address
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - add-contact
        organisation:
          type: string
          maxLength: 200
          description: The organisation's id.
        name:
          type: string
          maxLength: 200
        address:
          type: string
          maxLength: 200
          description: Their work email address.
        telephone:
          type: string
          maxLength: 200
    Organisations:
      type: object
      additionalProperties: false
      required:
      - organisations
      properties:
        organisations:
          type: array
          items:
            $ref: "#/components/schemas/Organisation"
    Organisation:
      type: object
      additionalProperties: false
      required:
      - id
      - agency
      - name
      - displayName
      - archived
      - contacts
      properties:
        id:
          type: string
        agency:
          type: string
          description: The agency that it comes under. Empty for none.
        name:
          type: string
        location:
          type: string
        displayName:
          type: string
          description: The name with the location.
        mailbox:
          type: string
        telephone:
          type: string
        archived:
          type: boolean
        contacts:
          type: array
          items:
            $ref: "#/components/schemas/OrganisationContact"
        referrer:
          $ref: "#/components/schemas/OrganisationReferrer"
        link:
          $ref: "#/components/schemas/HandedLink"
    OrganisationReferrer:
      type: object
      description: Who referred for it through the public form, if the caller can read that referral. The details are unconfirmed and grant no access.
      additionalProperties: false
      required:
      - name
      - address
      - telephone
      properties:
        name:
          type: string
        address:
          type: string
        telephone:
          type: string
    OrganisationContact:
      type: object
      additionalProperties: false
      required:
      - person
      - name
      - invited
      properties:
        person:
          type: string
        name:
          type: string
        address:
          type: string
        telephone:
          type: string
        invited:
          type: boolean
          description: Whether they have yet to accept their invitation.
    OpenedPartnerships:
      type: object
      additionalProperties: false
      required:
      - partnerships
      properties:
        partnerships:
          type: array
          items:
            $ref: "#/components/schemas/OpenedPartnership"
    OpenedPartnership:
      type: object
      additionalProperties: false
      required:
      - partnership
      - name
      - opened
      properties:
        partnership:
          type: string
        name:
          type: string
        opened:
          type: string
          format: date-time
        closed:
          type: string
          format: date-time
          description: When the partnership was closed.
    PartnershipToOpen:
      type: object
      required:
      - name
      - region
      - template
      - person
      - agency
      - post
      additionalProperties: false
      properties:
        name:
          type: string
          maxLength: 120
        region:
          type: string
          description: The region whose bank holidays apply.
        template:
          type: string
          description: 'What the first policy version covers: `children`, `adults`, `domestic-abuse`, `children-and-adults-only`, `children-and-domestic-abuse`, `adults-and-domestic-abuse`, or `children-and-adults` for all three.'
        person:
          type: string
          maxLength: 120
          description: The name of the first administrator.
        agency:
          type: string
          description: The administrator's agency, as an id in the template.
        post:
          type: string
          description: The administrator's post, as an id in the template.
    LinkReceived:
      type: object
      required:
      - link
      additionalProperties: false
      properties:
        link:
          type: string
          maxLength: 200
          description: The invitation link, exactly as received.
    JoinedPartnership:
      type: object
      additionalProperties: false
      required:
      - partnership
      - awaitingConfirmation
      properties:
        partnership:
          type: string
        awaitingConfirmation:
          type: boolean
          description: True with status 202.
    FirstLink:
      type: object
      additionalProperties: false
      required:
      - partnership
      - link
      - until
      properties:
        partnership:
          type: string
          description: The generated partnership id.
        link:
          type: string
          description: A single-use link, for the invited person only.
        until:
          type: string
          format: date-time
    PartnershipClosing:
      type: object
      required:
      - closed
      additionalProperties: false
      properties:
        closed:
          type: boolean
    Sandbox:
      type: object
      additionalProperties: false
      required:
      - sandbox
      - now
      - goesBy
      - people
      properties:
        sandbox:
          type: string
          description: The sandbox id, used like any partnership id.
        now:
          type: string
          format: date-time
          description: The current time on the sandbox clock.
        goesBy:
          type: object
          description: The policy text that the sandbox uses.
          required:
          - says
          additionalProperties: false
          properties:
            says:
              type: string
              example: version 2 of your policy
            version:
              type: integer
              description: The version used, or the version that the draft changes.
            draft:
              type: string
              description: The draft, if one is used.
            revision:
              type: integer
              description: The draft's revision.
            savedAt:
              type: string
              format: date-time
        plays:
          type: string
          description: The person the caller is acting as. Absent until one is selected.
        people:
          type: array
          items:
            type: object
            required:
            - person
            - name
            additionalProperties: false
            properties:
              person:
                type: string
              name:
                type: string
    SandboxToOpen:
      type: object
      additionalProperties: false
      properties:
        draft:
          type: string
          description: The draft to use.
    SandboxClock:
      type: object
      required:
      - forward
      additionalProperties: false
      properties:
        forward:
          type: string
          enum:
          - day
          - week
          - next-due
    SandboxPart:
      type: object
      required:
      - plays
      additionalProperties: false
      properties:
        plays:
          type: string
          description: The sandbox person to act as.
    Partnerships:
      type: object
      additionalProperties: false
      required:
      - partnerships
      properties:
        partnerships:
          type: array
          items:
            $ref: "#/components/schemas/Partnership"
    Partnership:
      type: object
      additionalProperties: false
      required:
      - partnership
      - name
      properties:
        partnership:
          type: string
        name:
          type: string
    Desk:
      type: object
      additionalProperties: false
      required:
      - partnership
      - name
      - capacities
      - agencies
      - runs
      - framework
      properties:
        partnership:
          type: string
        name:
          type: string
        capacities:
          type: array
          items:
            type: string
          description: The caller's roles in the partnership, as text.
        agencies:
          type: array
          items:
            type: string
          description: The agencies that the caller works for.
        runs:
          type: boolean
          description: Whether the caller has a business unit post.
        framework:
          type: integer
          description: The version in force today.
    PeopleEntry:
      description: An operation on people, selected by `do`.
      oneOf:
      - $ref: "#/components/schemas/NamePerson"
      - $ref: "#/components/schemas/InvitePerson"
      - $ref: "#/components/schemas/InviteAgain"
      - $ref: "#/components/schemas/WithdrawInvitation"
      - $ref: "#/components/schemas/ConfirmAccount"
      - $ref: "#/components/schemas/DeclineAccount"
      - $ref: "#/components/schemas/ChangeAccount"
      - $ref: "#/components/schemas/SayHowToReach"
      - $ref: "#/components/schemas/EndSessions"
      - $ref: "#/components/schemas/Appoint"
      - $ref: "#/components/schemas/EndAppointment"
      - $ref: "#/components/schemas/WithdrawAppointment"
      - $ref: "#/components/schemas/Erase"
      discriminator:
        propertyName: do
        mapping:
          name-person: "#/components/schemas/NamePerson"
          invite-person: "#/components/schemas/InvitePerson"
          invite-again: "#/components/schemas/InviteAgain"
          withdraw-invitation: "#/components/schemas/WithdrawInvitation"
          confirm-account: "#/components/schemas/ConfirmAccount"
          decline-account: "#/components/schemas/DeclineAccount"
          change-account: "#/components/schemas/ChangeAccount"
          say-how-to-reach: "#/components/schemas/SayHowToReach"
          end-sessions: "#/components/schemas/EndSessions"
          appoint: "#/components/schemas/Appoint"
          end-appointment: "#/components/schemas/EndAppointment"
          withdraw-appointment: "#/components/schemas/WithdrawAppointment"
          erase: "#/components/schemas/Erase"
    NamePerson:
      description: Adds a person or changes their name.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - person
        - name
        properties:
          do:
            type: string
            enum:
            - name-person
          person:
            type: string
            minLength: 1
            maxLength: 80
            description: The person's id at the identity provider, which is the token's `sub`.
          name:
            type: string
            maxLength: 200
          address:
            type: string
            maxLength: 200
            description: The person's work email address. If omitted, it is unchanged.
    InvitePerson:
      description: |
        Emails a new person a single-use invitation link, which binds the account that they sign in with. On
        accepting, they get the role given here, as with `appoint`. If the service sends no email, hand over `link`
        from the response.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - address
        - name
        - agency
        - kind
        - from
        properties:
          do:
            type: string
            enum:
            - invite-person
          address:
            type: string
            maxLength: 200
            description: The person's work email address, which must be unique in the partnership.
          name:
            type: string
            maxLength: 200
          telephone:
            type: string
            maxLength: 200
          agency:
            type: string
            maxLength: 200
            description: The agency that the person acts for in this role.
          kind:
            $ref: "#/components/schemas/HoldingKind"
          post:
            type: string
            maxLength: 200
          body:
            type: string
            maxLength: 200
          seat:
            type: string
            maxLength: 200
          from:
            $ref: "#/components/schemas/GivenDay"
          until:
            $ref: "#/components/schemas/GivenDay"
          answers:
            $ref: "#/components/schemas/AnswerMap"
    InviteAgain:
      description: Issues a new link for a pending invitation and invalidates the previous one.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - person
        properties:
          do:
            type: string
            enum:
            - invite-again
          person:
            type: string
            minLength: 1
            maxLength: 80
            description: The person's id, from `listPeople`.
    WithdrawInvitation:
      description: Withdraws a pending invitation and its appointments.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - person
        properties:
          do:
            type: string
            enum:
            - withdraw-invitation
          person:
            type: string
            minLength: 1
            maxLength: 80
            description: The person's id, from `listPeople`.
    ConfirmAccount:
      description: |
        The business unit confirms that a waiting account belongs to the invited person. The account has their roles
        from then on. You cannot confirm your own account, or one with your email address.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - request
        properties:
          do:
            type: string
            enum:
            - confirm-account
          request:
            type: integer
            format: int64
            minimum: 1
            description: From `accountsToConfirm` in `listPeople`.
    DeclineAccount:
      description: |
        The business unit declines a waiting account. The link that it used stops working and a new one is emailed to the
        invited address. If the service sends no email, hand over `link` from the response.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - request
        properties:
          do:
            type: string
            enum:
            - decline-account
          request:
            type: integer
            format: int64
            minimum: 1
            description: From `accountsToConfirm` in `listPeople`.
    ChangeAccount:
      description: |
        The business unit issues a link that moves a person to a new account, in place of any pending one. The person keeps
        their id, roles and records, and their current account works until the link is used (`comeIn`). The link is emailed
        to `address`. If the service sends no email, hand over `link` from the response.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - person
        - address
        properties:
          do:
            type: string
            enum:
            - change-account
          person:
            type: string
            minLength: 1
            maxLength: 80
            description: The person's id, from `listPeople`.
          address:
            type: string
            minLength: 1
            maxLength: 200
            description: The email address of the new account. It becomes their work address.
    SayHowToReach:
      description: |
        Sets a person's contact details. Users set their own; the business unit can set anyone's. Omitted fields are
        cleared. `from` and `until` apply to `coveredBy`. During that period, the covering person gets the emails
        about cases that they can also access.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - person
        properties:
          do:
            type: string
            enum:
            - say-how-to-reach
          person:
            type: string
            minLength: 1
            maxLength: 80
          telephone:
            type: string
            maxLength: 200
          coveredBy:
            type: string
            maxLength: 80
          from:
            $ref: "#/components/schemas/GivenDay"
          until:
            $ref: "#/components/schemas/GivenDay"
    EndSessions:
      description: |
        Business unit only. Ends every browser session of another person who has a role today. Within 5 seconds, their
        tokens from an earlier sign-in (`auth_time`, or else `iat`) get 401, except in requests for another partnership.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - person
        properties:
          do:
            type: string
            enum:
            - end-sessions
          person:
            type: string
            minLength: 1
            maxLength: 80
            description: The person's id, from `listPeople`.
    Appoint:
      description: |
        Appoints a person. Use `post` with `kind` `post`, and `body` and `seat` with `seat` or `deputy`. A past start
        date is recorded as late; a future one takes effect on that date. `until` is the last day (inclusive).
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - person
        - agency
        - kind
        - from
        properties:
          do:
            type: string
            enum:
            - appoint
          person:
            type: string
            minLength: 1
            maxLength: 80
          agency:
            type: string
            maxLength: 200
            description: The agency that the person acts for in this role.
          kind:
            $ref: "#/components/schemas/HoldingKind"
          post:
            type: string
            maxLength: 200
          body:
            type: string
            maxLength: 200
          seat:
            type: string
            maxLength: 200
          from:
            $ref: "#/components/schemas/GivenDay"
          until:
            $ref: "#/components/schemas/GivenDay"
          answers:
            $ref: "#/components/schemas/AnswerMap"
    EndAppointment:
      description: |
        Ends an appointment. Without `until`, its permissions end immediately, even with a valid token, although the
        appointment still counts for that day. With `until`, that is the last day (inclusive).
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - appointment
        - because
        properties:
          do:
            type: string
            enum:
            - end-appointment
          appointment:
            type: string
            maxLength: 200
          until:
            $ref: "#/components/schemas/GivenDay"
          because:
            $ref: "#/components/schemas/EndedBecause"
          reason:
            type: string
            maxLength: 20000
    WithdrawAppointment:
      description: |
        Withdraws a mistaken appointment, or the end of one, by the sequence number of its entry. A withdrawn
        appointment is treated as never held. Requires `If-Match`.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - place
        properties:
          do:
            type: string
            enum:
            - withdraw-appointment
          place:
            type: integer
            format: int64
            minimum: 1
          reason:
            type: string
            maxLength: 20000
    HoldingKind:
      type: string
      enum:
      - post
      - seat
      - deputy
      - agency
    EndedBecause:
      type: string
      enum:
      - left
      - moved
      - term-over
      - stood-down
      - removed
      - other
    People:
      type: object
      additionalProperties: false
      required:
      - day
      - tag
      - manages
      - people
      - vacancies
      - unheld
      - dueWithNobody
      properties:
        day:
          type: string
          format: date
          description: The date that the response applies to.
        tag:
          type: string
        manages:
          type: boolean
          description: Whether the caller may add and appoint people.
        people:
          type: array
          items:
            $ref: "#/components/schemas/Person"
        vacancies:
          type: array
          items:
            $ref: "#/components/schemas/Vacancy"
        unheld:
          type: array
          items:
            $ref: "#/components/schemas/UnheldPost"
          description: Posts that each agency must have and that are vacant.
        dueWithNobody:
          type: array
          items:
            $ref: "#/components/schemas/DueWithNobody"
          description: Tasks now due, in the cases that the caller can access, that no one is available to do.
        link:
          $ref: "#/components/schemas/HandedLink"
    HandedLink:
      type: object
      description: The new invitation link, if the service sends no email. Returned only once.
      additionalProperties: false
      required:
      - address
      - until
      properties:
        address:
          type: string
          description: A single-use link, for the invited person only.
        until:
          type: string
          format: date-time
    DueWithNobody:
      type: object
      description: A task that is due and that no one is available to do.
      additionalProperties: false
      required:
      - reference
      - stepName
      - rule
      - owesName
      - dueBefore
      - says
      properties:
        reference:
          type: string
          description: The case reference. Empty for a recurring task outside any case.
        stepName:
          type: string
        rule:
          type: string
        owesName:
          type: string
        dueBefore:
          type: string
          format: date-time
          description: The instant at which it becomes overdue.
        says:
          type: string
          description: The reason why no one is available.
    Person:
      type: object
      additionalProperties: false
      required:
      - person
      - name
      - appointments
      properties:
        person:
          type: string
          description: The id of the person's first account at the identity provider, or a temporary id until they accept their invitation.
        name:
          type: string
        address:
          type: string
          description: The person's work email address. Shown to users who may add people.
        telephone:
          type: string
          description: Shown to the person and to users who may add people.
        cover:
          $ref: "#/components/schemas/PersonCover"
        invited:
          $ref: "#/components/schemas/PersonInvitation"
        account:
          type: string
          description: The `sub` that they sign in with, if they have moved to a new account. Shown to users who may add people.
        accountChange:
          $ref: "#/components/schemas/PersonAccountChange"
        appointments:
          type: array
          items:
            $ref: "#/components/schemas/Appointment"
    PersonCover:
      type: object
      description: The person who covers for them, with the first and last day.
      additionalProperties: false
      required:
      - person
      - from
      - until
      properties:
        person:
          type: string
        from:
          type: string
          format: date
        until:
          type: string
          format: date
    PersonInvitation:
      type: object
      description: A pending invitation. The person has no roles until they accept. Shown to users who may add people.
      additionalProperties: false
      required:
      - since
      - until
      - accountsToConfirm
      properties:
        since:
          type: string
          format: date-time
        until:
          type: string
          format: date-time
          description: When the link expires.
        accountsToConfirm:
          type: array
          items:
            $ref: "#/components/schemas/AccountToConfirm"
          description: Oldest first.
    PersonAccountChange:
      type: object
      description: A pending link that moves the person to a new account. Shown to users who may add people.
      additionalProperties: false
      required:
      - id
      - invitation
      properties:
        id:
          type: string
          description: The `person` to send in `invite-again` and `withdraw-invitation`.
        address:
          type: string
          description: The email address of the new account. Absent if erased.
        invitation:
          $ref: "#/components/schemas/PersonInvitation"
    AccountToConfirm:
      type: object
      description: An account that used the link and is not verified for the invited address. It has no access unless it is confirmed.
      additionalProperties: false
      required:
      - request
      - account
      - addressVerified
      - requested
      properties:
        request:
          type: integer
          format: int64
          description: Identifies it in `confirm-account` and `decline-account`.
        account:
          type: string
          description: The `sub` of its token.
        name:
          type: string
          description: The name on the account, which its holder may have chosen. Absent if not provided, or erased.
        address:
          type: string
          description: The account's email address. Absent if not provided, or erased.
        addressVerified:
          type: boolean
          description: Whether the identity provider had verified that address.
        requested:
          type: string
          format: date-time
    Appointment:
      type: object
      additionalProperties: false
      required:
      - appointment
      - place
      - kind
      - agency
      - says
      - from
      - state
      properties:
        appointment:
          type: string
        place:
          type: integer
          format: int64
          description: The sequence number of the entry that made the appointment.
        kind:
          $ref: "#/components/schemas/HoldingKind"
        agency:
          type: string
        post:
          type: string
        body:
          type: string
        seat:
          type: string
        says:
          type: string
          description: The role, as text.
        from:
          type: string
          format: date
        until:
          type: string
          format: date
          description: The last day (inclusive).
        left:
          type: string
          format: date-time
          description: The time on its last day at which the appointment stopped granting permissions.
        state:
          type: string
          enum:
          - planned
          - held
          - ended
        because:
          $ref: "#/components/schemas/EndedBecause"
        endPlace:
          type: integer
          format: int64
          description: The sequence number of the entry that ended the appointment early.
    Vacancy:
      type: object
      additionalProperties: false
      required:
      - body
      - seat
      - kind
      - places
      - says
      properties:
        body:
          type: string
        seat:
          type: string
        kind:
          type: string
          enum:
          - post
          - place
          - deputy
        places:
          type: integer
        says:
          type: string
        rule:
          $ref: "#/components/schemas/Rule"
    UnheldPost:
      type: object
      additionalProperties: false
      required:
      - post
      - agency
      - says
      properties:
        post:
          type: string
        agency:
          type: string
        says:
          type: string
        rule:
          $ref: "#/components/schemas/Rule"
    PeopleJournal:
      type: object
      additionalProperties: false
      required:
      - chain
      - entries
      properties:
        chain:
          $ref: "#/components/schemas/ChainCheck"
        entries:
          type: array
          items:
            $ref: "#/components/schemas/Entry"
    PeopleChangedProblem:
      allOf:
      - $ref: "#/components/schemas/Problem"
      - type: object
        required:
        - current
        properties:
          current:
            $ref: "#/components/schemas/People"
    DaysToClose:
      type: object
      required:
      - from
      - name
      additionalProperties: false
      properties:
        from:
          $ref: "#/components/schemas/GivenDay"
        until:
          $ref: "#/components/schemas/GivenDay"
        name:
          type: string
          maxLength: 60
          description: A short reason, visible to all users. It cannot be erased, so do not include names.
    DaysToOpen:
      type: object
      required:
      - reason
      additionalProperties: false
      properties:
        reason:
          type: string
          maxLength: 20000
          description: The reason for making these working days again.
    SecondAnswer:
      type: object
      additionalProperties: false
      properties:
        agrees:
          type: boolean
          default: false
        reason:
          type: string
          maxLength: 20000
          description: The reason, if the caller does not approve.
    ClosureDays:
      type: object
      additionalProperties: false
      required:
      - manages
      - closures
      - holidays
      - holidaysKnownUntil
      properties:
        manages:
          type: boolean
          description: Whether the caller may add and withdraw closures.
        closures:
          type: array
          items:
            $ref: "#/components/schemas/Closure"
        holidays:
          type: array
          items:
            $ref: "#/components/schemas/BankHoliday"
        holidaysKnownUntil:
          type: string
          format: date
          description: The date up to which bank holidays are published. Later deadlines are provisional.
    Closure:
      type: object
      additionalProperties: false
      required:
      - place
      - from
      - until
      - name
      - state
      - recorded
      properties:
        place:
          type: integer
          format: int64
          description: The sequence number of its entry in the partnership journal.
        from:
          type: string
          format: date
        until:
          type: string
          format: date
          description: The last day.
        name:
          type: string
        state:
          type: string
          enum:
          - to-close
          - closed
          - to-open
          - open
          description: "`to-close` and `to-open` await a second person's approval. Until then the days keep their previous status."
        recorded:
          type: string
          format: date-time
        asked:
          type: integer
          format: int64
          description: The sequence number of the entry that awaits approval.
    BankHoliday:
      type: object
      additionalProperties: false
      required:
      - day
      - name
      properties:
        day:
          type: string
          format: date
        name:
          type: string
    ForetoldDates:
      type: object
      additionalProperties: false
      required:
      - from
      - until
      - name
      - opens
      - second
      - cases
      - moved
      - outOfOrder
      properties:
        from:
          type: string
          format: date
        until:
          type: string
          format: date
        name:
          type: string
        opens:
          type: boolean
          description: Whether the days would become working days again.
        second:
          type: boolean
          description: Whether a second person must approve.
        cases:
          type: integer
          description: The number of open cases checked.
        moved:
          type: array
          items:
            $ref: "#/components/schemas/MovedDate"
        outOfOrder:
          type: array
          items:
            $ref: "#/components/schemas/OutOfOrder"
          description: Steps that would be due later than a step that depends on them.
    OutOfOrder:
      type: object
      additionalProperties: false
      required:
      - reference
      - review
      - step
      - nextStep
      - thenBefore
      - nextBefore
      - says
      properties:
        reference:
          type: string
        review:
          type: string
          description: Empty for case duties.
        step:
          type: string
          description: The prerequisite step.
        nextStep:
          type: string
          description: The dependent step, which would be due sooner.
        thenBefore:
          type: string
          format: date-time
          description: The instant at which the prerequisite step would become overdue.
        nextBefore:
          type: string
          format: date-time
          description: The instant at which the dependent step would become overdue.
        says:
          type: string
          description: A human-readable description of the conflict.
    MovedDate:
      type: object
      additionalProperties: false
      required:
      - reference
      - review
      - step
      - stepName
      - rule
      - byLaw
      - owesName
      - change
      properties:
        reference:
          type: string
        review:
          type: string
          description: Empty for a case duty.
        step:
          type: string
        stepName:
          type: string
        rule:
          $ref: "#/components/schemas/Rule"
        byLaw:
          type: boolean
          description: Whether the rule cites a law. The partnership must confirm whether closures move such a limit.
        owesName:
          type: string
        change:
          type: string
          enum:
          - no-longer-overdue
          - becomes-overdue
          - moves
        dueBefore:
          type: string
          format: date-time
          description: The instant at which the step currently becomes overdue. Absent if nothing is due.
        thenBefore:
          type: string
          format: date-time
          description: The instant at which it would become overdue after the change. Absent if nothing would be due.
    Pathways:
      type: object
      additionalProperties: false
      required:
      - pathways
      properties:
        pathways:
          type: array
          items:
            $ref: "#/components/schemas/PathwayOutline"
    PathwayOutline:
      type: object
      additionalProperties: false
      required:
      - type
      - name
      - steps
      properties:
        type:
          type: string
          description: The id of the review type; empty for the duties of every case.
        name:
          type: string
        steps:
          type: array
          items:
            $ref: "#/components/schemas/PathwayStepOutline"
    PathwayStepOutline:
      type: object
      additionalProperties: false
      required:
      - step
      - name
      - who
      - deadline
      - after
      properties:
        step:
          type: string
        name:
          type: string
        who:
          type: string
        deadline:
          type: string
          description: The time limits in words.
        after:
          type: array
          items:
            type: string
          description: The steps that it waits for, each as `step` or `step=outcome`.
        sampleDue:
          type: string
          format: date
          description: The last working day that meets its deadline, if earlier steps are completed on theirs. Not given if it counts from an undated step.
        unreachable:
          type: string
          description: Why some or all cases never reach it.
    PolicyMatches:
      type: object
      additionalProperties: false
      required:
      - matches
      properties:
        matches:
          type: array
          items:
            $ref: "#/components/schemas/PolicyMatch"
    PolicyMatch:
      type: object
      additionalProperties: false
      required:
      - section
      - title
      - within
      - excerpt
      properties:
        section:
          type: string
          description: The id of a chapter or glossary.
        title:
          type: string
        within:
          type: string
          description: The title of the chapter that contains it; empty at the top level.
        rule:
          type: string
          description: The id of the rule that matches best.
        excerpt:
          type: string
    RunningCases:
      type: object
      additionalProperties: false
      required:
      - state
      - sha256
      - by
      - startedAt
      - cases
      - done
      - there
      - same
      - others
      - changes
      - staying
      properties:
        state:
          type: string
          enum:
          - running
          - done
          - stopped
        sha256:
          type: string
          description: The hex SHA-256 of the text tested.
        by:
          type: string
          description: The name of the user who started the dry run.
        startedAt:
          type: string
          format: date-time
        cases:
          type: integer
          description: The number of live cases.
        done:
          type: integer
          description: The number of cases processed.
        there:
          type: integer
          description: The number of cases that already use this version.
        same:
          type: integer
          description: The number of cases that would be unaffected.
        others:
          type: integer
          description: The number of cases that would change or could not migrate, and that the caller cannot access.
        changes:
          type: array
          description: The differences, starting with those that make a step due at once. These are marked `overdue`.
          items:
            type: object
            required:
            - kind
            - says
            - review
            - step
            - rule
            - overdue
            - cases
            - unnamed
            additionalProperties: false
            properties:
              kind:
                type: string
                enum:
                - sooner
                - later
                - dated
                - undated
                - owed-by-others
                - comes
                - goes
                - again
                - done-and-gone
              says:
                type: string
                description: A description of the difference.
              review:
                type: string
                description: The name of the review type. Empty for a case duty.
              step:
                type: string
                description: The step's name.
              rule:
                type: string
              owes:
                type: string
                description: The new owner, if the owner changes.
              by:
                type: string
                description: How far the due date moves, in the unit of its limit.
                example: "1 working day"
              overdue:
                type: boolean
                description: Whether the change makes the step overdue.
              cases:
                type: array
                items:
                  type: object
                  required:
                  - reference
                  additionalProperties: false
                  properties:
                    reference:
                      type: string
                    from:
                      type: string
                      format: date
                      description: The current due date.
                    to:
                      type: string
                      format: date
                      description: The due date under the tested version.
              unnamed:
                type: array
                description: Cases that the caller cannot access, grouped by due date. Shown to users asked to approve the tested text.
                items:
                  type: object
                  required:
                  - cases
                  additionalProperties: false
                  properties:
                    cases:
                      type: integer
                      description: The number of cases.
                    from:
                      type: string
                      format: date
                      description: The current due date.
                    to:
                      type: string
                      format: date
                      description: The due date under the tested version.
        staying:
          type: array
          description: The reasons why cases cannot migrate now.
          items:
            type: object
            required:
            - says
            - cases
            - unnamed
            additionalProperties: false
            properties:
              says:
                type: string
              remedy:
                type: string
              cases:
                type: array
                items:
                  type: string
              unnamed:
                type: integer
                description: The number of other such cases. Shown to users asked to approve the tested text.
    CasesToMove:
      type: object
      additionalProperties: false
      properties:
        cases:
          type: array
          maxItems: 100
          items:
            type: string
          description: Case references. If there are none, all eligible cases are migrated.
    Moves:
      type: object
      additionalProperties: false
      required:
      - version
      - waiting
      - moved
      - stopped
      - refused
      - staying
      properties:
        version:
          type: integer
        by:
          type: string
          description: The name of the user who started the migration. Absent if none has been started.
        startedAt:
          type: string
          format: date-time
          description: Absent if no migration has been started.
        waiting:
          type: integer
          format: int64
        moved:
          type: integer
          format: int64
        stopped:
          type: integer
          format: int64
          description: The number of cases still waiting when the migration was stopped.
        refused:
          type: integer
          format: int64
          description: The number of cases that could not migrate and keep their version.
        staying:
          type: array
          description: The cases that could not migrate and that the caller can access.
          items:
            type: object
            required:
            - reference
            - why
            additionalProperties: false
            properties:
              reference:
                type: string
              why:
                type: string
    FrameworkVersions:
      type: object
      additionalProperties: false
      required:
      - versions
      properties:
        versions:
          type: array
          items:
            $ref: "#/components/schemas/FrameworkVersion"
    FrameworkVersion:
      type: object
      additionalProperties: false
      required:
      - version
      - inForce
      - inForceFrom
      - publishedAt
      - sha256
      properties:
        version:
          type: integer
        inForce:
          type: boolean
          description: Whether this version is in force today.
        inForceFrom:
          type: string
          format: date
        publishedAt:
          type: string
          format: date-time
        changes:
          type: string
          description: The change summary, for the version in force.
        sha256:
          type: string
          description: The hex SHA-256 of the published text.
    Framework:
      type: object
      additionalProperties: false
      required:
      - version
      - text
      properties:
        version:
          $ref: "#/components/schemas/FrameworkVersion"
        text:
          type: string
          description: The published YAML.
    Policy:
      type: object
      additionalProperties: false
      required:
      - partnership
      - version
      - glossaries
      - chapters
      properties:
        partnership:
          type: string
          description: The partnership's name.
        version:
          type: integer
        glossaries:
          type: array
          items:
            $ref: "#/components/schemas/PolicyGlossary"
        chapters:
          type: array
          items:
            $ref: "#/components/schemas/PolicyChapter"
    PolicyGlossary:
      type: object
      additionalProperties: false
      required:
      - id
      - title
      - terms
      properties:
        id:
          type: string
        title:
          type: string
        terms:
          type: array
          items:
            $ref: "#/components/schemas/PolicyTerm"
    PolicyTerm:
      type: object
      additionalProperties: false
      required:
      - name
      - means
      properties:
        name:
          type: string
        means:
          type: string
        reading:
          type: string
          description: The interpretation used where the document is unclear, for the partnership to confirm.
    PolicyChapter:
      type: object
      additionalProperties: false
      required:
      - id
      - title
      - clauses
      - chapters
      properties:
        id:
          type: string
          description: The same id as on the policy web page.
        title:
          type: string
        clauses:
          type: array
          items:
            $ref: "#/components/schemas/PolicyClause"
        chapters:
          type: array
          items:
            $ref: "#/components/schemas/PolicyChapter"
    PolicyClause:
      type: object
      additionalProperties: false
      required:
      - rule
      - beside
      - statements
      properties:
        rule:
          $ref: "#/components/schemas/Rule"
        beside:
          type: array
          items:
            $ref: "#/components/schemas/Rule"
          description: Other rules implemented by the same part of the framework.
        statements:
          type: array
          items:
            $ref: "#/components/schemas/PolicyStatement"
    PolicyStatement:
      type: object
      additionalProperties: false
      required:
      - topic
      - says
      - parts
      - silent
      properties:
        topic:
          type: string
          description: The topic, in a word or two.
        says:
          type: string
          description: A sentence, or the beginning of one that the parts complete.
        parts:
          type: array
          items:
            $ref: "#/components/schemas/Saying"
        silent:
          type: boolean
          description: Whether the statement says that the framework leaves this unset.
    Saying:
      type: object
      additionalProperties: false
      required:
      - says
      - parts
      properties:
        says:
          type: string
        parts:
          type: array
          items:
            $ref: "#/components/schemas/Saying"
    Trial:
      type: object
      required:
      - sound
      - defects
      - warnings
      - examples
      properties:
        sound:
          type: boolean
          description: Whether there are no validation errors and every example passes.
        defects:
          type: array
          items:
            $ref: "#/components/schemas/Defect"
        warnings:
          type: array
          items:
            $ref: "#/components/schemas/Defect"
          description: Non-blocking warnings, reported for a document with no validation errors.
        examples:
          type: array
          items:
            $ref: "#/components/schemas/ExampleResult"
    Defect:
      type: object
      description: A validation error in the document.
      required:
      - path
      - line
      - column
      - says
      - mend
      properties:
        path:
          type: string
          description: The dot-separated key path.
        line:
          type: integer
        column:
          type: integer
        says:
          type: string
          description: The error message.
        mend:
          type: string
          description: The suggested fix.
    ExampleResult:
      type: object
      description: The result of one example.
      required:
      - id
      - name
      - line
      - rules
      - holds
      - status
      - differences
      properties:
        id:
          type: string
        name:
          type: string
        line:
          type: integer
        rules:
          type: array
          items:
            type: string
          description: The rules that the example covers.
        holds:
          type: boolean
        status:
          type: string
          enum:
          - passed
          - failed
          - not-run
          description: "`not-run` if time ran out before it started. `holds` is then false, although it has not failed."
        differences:
          type: array
          items:
            type: string
          description: A sentence for each difference from the expected result.
    Drafts:
      type: object
      additionalProperties: false
      required:
      - drafts
      properties:
        drafts:
          type: array
          items:
            $ref: "#/components/schemas/DraftLine"
    DraftLine:
      type: object
      additionalProperties: false
      required:
      - draft
      - title
      - basedOn
      - state
      - revision
      properties:
        draft:
          type: string
        title:
          type: string
        basedOn:
          type: integer
          description: The published version that the draft's changes are compared with.
        state:
          type: string
          enum:
          - open
          - aside
          - sent
          - published
        revision:
          type: integer
          description: The latest revision.
        left:
          type: string
          description: For a set-aside draft in the list, why it may be a leftover, such as having been written in one go by an API client.
    NewDraft:
      type: object
      additionalProperties: false
      properties:
        version:
          type: integer
          minimum: 1
          description: The version to start from. Defaults to the version in force.
        template:
          type: string
          description: A template to start from instead, from `/templates`.
        bundled:
          type: integer
          minimum: 1
          description: A bundled version to apply instead, from `/policy/update`.
    Draft:
      type: object
      additionalProperties: false
      required:
      - draft
      - newer
      - text
      - examples
      - defects
      - warnings
      - revisions
      - clashes
      properties:
        draft:
          $ref: "#/components/schemas/DraftLine"
        newer:
          type: boolean
          description: Whether a version has since been published whose changes the draft lacks.
        withdrawn:
          type: integer
          description: The draft's base version, if it was withdrawn. Its changes stay in the draft until `update` removes them.
        text:
          type: string
          description: The policy in YAML.
        examples:
          type: string
          description: The accompanying examples in YAML. Empty if there are none.
        defects:
          type: array
          items:
            $ref: "#/components/schemas/Defect"
        warnings:
          type: array
          items:
            $ref: "#/components/schemas/Defect"
        revisions:
          type: array
          items:
            $ref: "#/components/schemas/DraftSave"
        clashes:
          type: array
          items:
            $ref: "#/components/schemas/DraftClash"
          description: Parts that conflict with another user's changes and prevented the save.
    DraftSave:
      type: object
      additionalProperties: false
      required:
      - revision
      - by
      - at
      - kind
      - changes
      properties:
        revision:
          type: integer
        by:
          type: string
        at:
          type: string
          format: date-time
        kind:
          type: string
          enum:
          - begun
          - changed
          - undone
          - updated
          - sent
        undoes:
          type: integer
          description: The revision that this one reverts.
        changes:
          type: array
          items:
            $ref: "#/components/schemas/ChangedSentence"
    DraftAct:
      description: A draft operation, selected by `do`.
      oneOf:
      - $ref: "#/components/schemas/UndoChange"
      - $ref: "#/components/schemas/SetDraftAside"
      - $ref: "#/components/schemas/TakeUpDraft"
      - $ref: "#/components/schemas/UpdateDraft"
      - $ref: "#/components/schemas/AnswerDraftQuestions"
      - $ref: "#/components/schemas/MergeOrganisations"
      - $ref: "#/components/schemas/ThrowDraftAway"
      discriminator:
        propertyName: do
        mapping:
          undo: "#/components/schemas/UndoChange"
          set-aside: "#/components/schemas/SetDraftAside"
          take-up: "#/components/schemas/TakeUpDraft"
          update: "#/components/schemas/UpdateDraft"
          answer: "#/components/schemas/AnswerDraftQuestions"
          merge-organisations: "#/components/schemas/MergeOrganisations"
          throw-away: "#/components/schemas/ThrowDraftAway"
    AnswerDraftQuestions:
      description: Answers questions from the draft's review. It also records the new result of each failing example, and removes those that cannot run, even if `answers` is empty.
      type: object
      required:
      - do
      - revision
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - answer
        revision:
          type: integer
          minimum: 1
          description: The revision that was reviewed.
        answers:
          type: array
          items:
            type: object
            required:
            - question
            additionalProperties: false
            properties:
              question:
                type: string
              choice:
                type: string
                description: The id of one of the question's choices.
              text:
                type: string
                maxLength: 2000
                description: The reason or the new wording.
    MergeOrganisations:
      description: Merges one agency into another, in the policy and its examples.
      type: object
      required:
      - do
      - revision
      - organisation
      - into
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - merge-organisations
        revision:
          type: integer
          minimum: 1
          description: The revision to change.
        organisation:
          type: string
          description: The id of the agency that is closing.
        into:
          type: string
          description: The id of the agency that takes over.
    DraftReview:
      type: object
      additionalProperties: false
      required:
      - changes
      - departures
      - mismatches
      - questions
      - examplesRepaired
      properties:
        changes:
          type: array
          items:
            $ref: "#/components/schemas/PolicyChangeLine"
        departures:
          type: array
          items:
            $ref: "#/components/schemas/NationalRuleDeparture"
        mismatches:
          type: array
          items:
            $ref: "#/components/schemas/WordingMismatch"
        questions:
          type: array
          items:
            $ref: "#/components/schemas/DraftQuestion"
        examplesRepaired:
          type: integer
          description: The number of examples that `answer` will update or remove.
    PolicyChangeLine:
      type: object
      additionalProperties: false
      required:
      - text
      - risk
      - effect
      properties:
        text:
          type: string
        risk:
          type: string
          enum:
          - national-rule
          - makes-overdue
          - removal
          - affects-cases
          - setting
          - addition
          - wording
        effect:
          type: string
          description: What it would do to the first 300 live cases if they were moved, or empty.
    NationalRuleDeparture:
      type: object
      description: A national rule that is weakened or removed. From API version 2026-12-26, it needs a reason before the draft is sent, unless it only passes to another person or group.
      additionalProperties: false
      required:
      - rule
      - says
      - changes
      properties:
        rule:
          type: string
        says:
          type: string
        changes:
          type: array
          items:
            type: string
        reason:
          type: string
    WordingMismatch:
      type: object
      additionalProperties: false
      required:
      - rule
      - says
      - message
      properties:
        rule:
          type: string
        says:
          type: string
        message:
          type: string
    DraftQuestion:
      type: object
      additionalProperties: false
      required:
      - question
      - asks
      - details
      - choices
      - required
      properties:
        question:
          type: string
          description: Its id.
        asks:
          type: string
        details:
          type: array
          items:
            type: string
        choices:
          type: array
          items:
            $ref: "#/components/schemas/DraftQuestionChoice"
        textLabel:
          type: string
          description: Present if the answer takes `text`.
        required:
          type: boolean
          description: Whether it must be answered before the draft is sent.
    DraftQuestionChoice:
      type: object
      additionalProperties: false
      required:
      - id
      - label
      properties:
        id:
          type: string
        label:
          type: string
    UndoChange:
      description: Reverts one change.
      type: object
      required:
      - do
      - revision
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - undo
        revision:
          type: integer
          minimum: 1
          description: The revision to revert.
        upTo:
          type: integer
          minimum: 1
          description: The draft's latest revision. If given, later changes to the same parts are also reverted.
    SetDraftAside:
      description: Sets the draft aside for later.
      type: object
      required:
      - do
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - set-aside
    ThrowDraftAway:
      description: Deletes a set-aside draft and all its revisions. Returns the draft as it was.
      type: object
      required:
      - do
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - throw-away
        revision:
          type: integer
          minimum: 1
          description: The latest revision that the caller has seen. If given, the draft is not deleted if it has since been edited.
    TakeUpDraft:
      description: Resumes a draft that was set aside.
      type: object
      required:
      - do
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - take-up
    UpdateDraft:
      description: Merges in the changes published since the draft was created.
      type: object
      required:
      - do
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - update
        keeps:
          type: string
          enum:
          - ours
          - theirs
          description: Which value to keep where the draft and the newer version conflict.
    DraftSent:
      type: object
      required:
      - revision
      - inForceFrom
      - summary
      additionalProperties: false
      properties:
        revision:
          type: integer
          minimum: 1
          description: The revision to submit, which must be the latest.
        inForceFrom:
          type: string
          format: date
          description: Tomorrow at the earliest, and not the start date of another version. A partnership with no cases can give today.
        summary:
          type: string
          description: A summary of the changes.
    ProposedText:
      type: object
      required:
      - text
      - inForceFrom
      - summary
      additionalProperties: false
      properties:
        text:
          type: string
          description: The whole policy in YAML, at most 1 MB.
        examples:
          type: string
          description: The accompanying examples in YAML. If omitted, they are unchanged.
        inForceFrom:
          type: string
          format: date
          description: Tomorrow at the earliest, and not the start date of another version. A partnership with no cases can give today.
        summary:
          type: string
          description: A summary of the changes.
        undoes:
          type: boolean
          description: Whether the text may revert changes made by later versions.
    PolicyVersion:
      type: object
      additionalProperties: false
      required:
      - version
      - stands
      - inForceFrom
      - writers
      - approves
      - noted
      - undoneBy
      - keptBy
      properties:
        version:
          type: integer
        stands:
          type: string
          enum:
          - waits
          - returned
          - scheduled
          - in-force
          - replaced
          - withdrawn
        inForceFrom:
          type: string
          format: date
        sha256:
          type: string
          description: The hex SHA-256 of the text, which an approval must quote.
        writers:
          type: array
          items:
            type: string
        approves:
          type: boolean
          description: Whether the caller may approve it.
        nobodyApproves:
          type: string
          description: Guidance for a pending version to which every possible approver has contributed. Absent if an approver is available.
        noted:
          type: array
          items:
            type: string
          description: A warning about the approver, or the caller as a possible approver, such as a contributor's account with the same name or email address.
        undoneBy:
          type: array
          items:
            $ref: "#/components/schemas/UndoneBy"
          description: Scheduled later versions that would revert this version's changes.
        keptBy:
          type: array
          items:
            $ref: "#/components/schemas/KeptChanges"
          description: Future versions based on this one. They include its changes, which take effect even if this version is withdrawn.
        keeps:
          description: Changes inherited from a base version that was withdrawn.
          allOf:
          - $ref: "#/components/schemas/KeptChanges"
    KeptChanges:
      type: object
      additionalProperties: false
      required:
      - version
      - inForceFrom
      - changes
      properties:
        version:
          type: integer
          description: The related version.
        inForceFrom:
          type: string
          format: date
          description: The date from which these changes still take effect.
        changes:
          type: array
          items:
            $ref: "#/components/schemas/ChangedSentence"
    UndoneBy:
      type: object
      additionalProperties: false
      required:
      - version
      - inForceFrom
      - changes
      properties:
        version:
          type: integer
        inForceFrom:
          type: string
          format: date
        changes:
          type: array
          items:
            $ref: "#/components/schemas/ChangedSentence"
          description: Each sentence that would be reverted.
    ConfirmedReading:
      type: object
      required:
      - rule
      additionalProperties: false
      properties:
        rule:
          type: string
          description: The id of a rule in the version in force that states an interpretation.
    ProposalAnswer:
      type: object
      required:
      - answer
      - sha256
      additionalProperties: false
      properties:
        answer:
          type: string
          enum:
          - approve
          - return
        sha256:
          type: string
          description: The SHA-256 of the text that the approver read.
        reason:
          type: string
          description: 'For `return`: the changes required.'
    Withdrawal:
      type: object
      required:
      - reason
      additionalProperties: false
      properties:
        reason:
          type: string
    PolicyTemplates:
      type: object
      additionalProperties: false
      required:
      - templates
      properties:
        templates:
          type: array
          items:
            $ref: "#/components/schemas/PolicyTemplate"
    PolicyTemplate:
      type: object
      additionalProperties: false
      required:
      - template
      - name
      - says
      - begun
      properties:
        template:
          type: string
          description: The template id.
        name:
          type: string
        says:
          type: string
          description: Who the template is for.
        begun:
          type: boolean
          description: Whether the partnership's policy started from this template.
    PolicyUpdate:
      type: object
      description: "`offer` is absent if the policy is up to date or has no bundled framework."
      additionalProperties: false
      properties:
        offer:
          $ref: "#/components/schemas/PolicyUpdateOffer"
    PolicyUpdateOffer:
      type: object
      additionalProperties: false
      required:
      - bundled
      - basedOn
      - notes
      - changes
      - conflicts
      properties:
        bundled:
          type: integer
          description: The number of the bundled version, which is independent of the partnership's own numbers.
        basedOn:
          type: integer
          description: The partnership's version that the draft would change.
        notes:
          type: array
          items:
            type: string
          description: The summary of each bundled version that the policy lacks, oldest first.
        changes:
          type: array
          items:
            $ref: "#/components/schemas/ChangedSentence"
        conflicts:
          type: array
          items:
            $ref: "#/components/schemas/PolicyUpdateConflict"
    PolicyUpdateConflict:
      type: object
      description: A part that both the partnership and the bundled version changed. The draft keeps the partnership's value.
      additionalProperties: false
      required:
      - path
      - own
      - bundled
      properties:
        path:
          type: string
          description: The dot-separated key path. Empty for the whole text.
        own:
          type: string
          description: Empty where the partnership removed the part.
        bundled:
          type: string
          description: Empty where the bundled version removes the part.
    TemplateCompared:
      type: object
      additionalProperties: false
      required:
      - template
      - version
      - changes
      properties:
        template:
          type: string
        version:
          type: integer
        changes:
          type: array
          items:
            $ref: "#/components/schemas/ChangedSentence"
    VersionsCompared:
      type: object
      additionalProperties: false
      required:
      - version
      - with
      - changes
      - examples
      properties:
        version:
          type: integer
        with:
          type: integer
        changes:
          type: array
          items:
            $ref: "#/components/schemas/ChangedSentence"
        examples:
          type: array
          items:
            type: string
          description: A sentence for each change to the examples.
    TextsToCheck:
      type: object
      additionalProperties: false
      required:
      - texts
      properties:
        texts:
          type: array
          items:
            $ref: "#/components/schemas/TextToCheck"
    TextToCheck:
      type: object
      description: A journal entry, and one case or referral that it matches.
      additionalProperties: false
      required:
      - item
      - where
      - place
      - author
      - recordedOn
      - matches
      - withheld
      properties:
        item:
          type: string
          description: The id to send when confirming it.
        where:
          type: string
          description: The record that holds the text, as a caption.
        reference:
          type: string
          description: The case or matter that holds the text.
        body:
          type: string
          description: The body whose journal holds the text.
        meeting:
          type: string
          description: The meeting that the text belongs to.
        place:
          type: integer
          format: int64
          description: The sequence number of the entry in that journal.
        author:
          type: string
          description: The name of the person who recorded it.
        recordedOn:
          type: string
          format: date
        matchedCase:
          type: string
          description: The reference of the case that it matches.
        matchedReferral:
          type: string
          description: The public referral that it matches, if that has not become a case.
        fileName:
          type: string
          description: The name of the entry's file. Read the file before confirming.
        matches:
          type: array
          items:
            $ref: "#/components/schemas/ReleaseMatch"
          description: The matches in the text, and the first 20 in the file.
        withheld:
          type: boolean
          description: Whether it is a finding that is held back until it is confirmed. Other text is already shared.
    TextConfirmation:
      type: object
      additionalProperties: false
      required:
      - item
      - reason
      properties:
        item:
          type: string
          maxLength: 200
        reason:
          type: string
          maxLength: 20000
          description: Why the text can be shared.
    TextConfirmed:
      type: object
      additionalProperties: false
      required:
      - item
      properties:
        item:
          type: string
    PrivacyNotice:
      type: object
      additionalProperties: false
      required:
      - published
      - complete
      properties:
        controller:
          type: string
        officer:
          type: string
        lawfulBasis:
          type: string
        sharedWith:
          type: string
        fullNotice:
          type: string
        published:
          type: boolean
        complete:
          type: boolean
          description: Whether `controller`, `officer` and `lawfulBasis` are all given.
        publicPath:
          type: string
          description: Where anyone can read the notice, if it is published or the public page or referral form is on.
    PrivacyNoticeEntry:
      type: object
      additionalProperties: false
      properties:
        controller:
          type: string
          maxLength: 2000
          description: The name and address of each data controller.
        officer:
          type: string
          maxLength: 2000
          description: How to contact the data protection officer.
        lawfulBasis:
          type: string
          maxLength: 2000
        sharedWith:
          type: string
          maxLength: 2000
          description: Recipients outside the review.
        fullNotice:
          type: string
          maxLength: 2000
          description: The HTTPS URL of the partnership's own notice.
        published:
          type: boolean
          description: Lets anyone read the notice, even while the public page and referral form are off.
    RetentionList:
      type: object
      additionalProperties: false
      required:
      - set
      - past
      - more
      - held
      - pastReviews
      properties:
        set:
          type: boolean
          description: Whether the policy sets any retention period.
        past:
          type: array
          items:
            $ref: "#/components/schemas/KeptRecord"
          description: Records due for disposal and not on hold, longest overdue first.
        more:
          type: boolean
          description: Whether more records are due for disposal than the 100 listed.
        held:
          type: array
          items:
            $ref: "#/components/schemas/KeptRecord"
          description: All records on legal hold, whether or not they are due for disposal.
        pastReviews:
          type: integer
          format: int64
          description: How many imported reviews are due for disposal. `listHistory` lists them.
    KeptRecord:
      type: object
      description: A case (with `reference`), a meeting (with `body` and `meeting`), a `person` or a public `referral`.
      additionalProperties: false
      required:
      - title
      - counted
      properties:
        title:
          type: string
        reference:
          type: string
        body:
          type: string
        meeting:
          type: string
        person:
          type: string
        referral:
          type: string
        until:
          type: string
          format: date
          description: The last day of the retention period. Absent while the case is live or the person has not left, or if the policy sets no period.
        counted:
          type: string
          description: How that date is calculated, or why there is none.
        rule:
          $ref: "#/components/schemas/Rule"
        held:
          type: string
          format: date
          description: When the legal hold was placed.
        erased:
          type: string
          format: date
          description: When the record was erased.
    Retention:
      type: object
      additionalProperties: false
      required:
      - kept
      - answers
      - files
      - against
      properties:
        kept:
          $ref: "#/components/schemas/KeptRecord"
        holdBy:
          type: string
          description: Who placed the legal hold.
        holdReason:
          type: string
        answers:
          type: integer
          description: The number of personal answers that erasure would remove.
        files:
          type: integer
          description: The number of files that erasure would remove.
        impact:
          $ref: "#/components/schemas/ErasureImpact"
        against:
          type: array
          items:
            $ref: "#/components/schemas/Reason"
          description: The reasons why the record cannot be erased today. Empty if it can.
    StoredData:
      type: object
      additionalProperties: false
      required:
      - title
      - items
      properties:
        title:
          type: string
        items:
          type: array
          items:
            $ref: "#/components/schemas/StoredItem"
        impact:
          $ref: "#/components/schemas/ErasureImpact"
    StoredItem:
      type: object
      description: One answer, file or draft that can be erased, or everything about one of several subjects.
      additionalProperties: false
      required:
      - id
      - label
      - detail
      - hidden
      - includes
      properties:
        id:
          type: string
        place:
          type: integer
          format: int64
          description: The sequence number of its journal entry. Absent for a draft or a subject.
        label:
          type: string
        detail:
          type: string
          description: Who recorded it and when.
        hidden:
          type: boolean
          description: Whether the item is hidden from the caller.
        includes:
          type: array
          items:
            type: string
          description: For a subject, the ids of the items that it selects. Otherwise empty.
    ErasureImpact:
      type: object
      description: What an erasure changes besides the chosen items.
      additionalProperties: false
      required:
      - draftReturns
      - privateNotes
      - draftMinutes
      - formDrafts
      - packFiles
      - savedForms
      - copies
      - otherAreas
      properties:
        draftReturns:
          $ref: "#/components/schemas/DraftCounts"
        privateNotes:
          $ref: "#/components/schemas/DraftCounts"
        draftMinutes:
          $ref: "#/components/schemas/DraftCounts"
        formDrafts:
          $ref: "#/components/schemas/DraftCounts"
          description: Private drafts of forms, saved as people typed.
        packFiles:
          type: integer
          description: Generated pack files that are deleted, and rebuilt on request.
        savedForms:
          type: integer
          description: Forms saved after a session ended. They are encrypted, so all are deleted.
        copies:
          type: array
          items:
            $ref: "#/components/schemas/ErasedCopy"
        otherAreas:
          type: array
          items:
            type: string
          description: The areas that may hold their own copy of the case. Nothing is erased there, so tell them.
    ErasedCopy:
      type: object
      additionalProperties: false
      required:
      - label
      - fate
      properties:
        label:
          type: string
          description: Where the copy is. It never quotes the text, but gives the file name of a meeting's paper.
        fate:
          type: string
          enum:
          - redacted
          - erased
          - on-hold
          - published
          - uploaded
          - kept
          description: The last three are kept.
    DraftCounts:
      type: object
      additionalProperties: false
      required:
      - deleted
      - redacted
      - kept
      properties:
        deleted:
          type: integer
        redacted:
          type: integer
          description: Drafts that quote an erased answer, which is replaced by a marker.
        kept:
          type: integer
          description: Drafts that are left unchanged.
    EraseItems:
      type: object
      required:
      - items
      - reason
      - confirm
      properties:
        items:
          type: array
          minItems: 1
          maxItems: 100
          items:
            type: string
            maxLength: 200
        reason:
          type: string
          maxLength: 20000
        confirm:
          type: string
          enum:
          - cannot be undone
    RetentionEntry:
      description: A retention operation, selected by `do`.
      oneOf:
      - $ref: "#/components/schemas/PlaceHold"
      - $ref: "#/components/schemas/LiftHold"
      - $ref: "#/components/schemas/EraseRecord"
      discriminator:
        propertyName: do
        mapping:
          place-hold: "#/components/schemas/PlaceHold"
          lift-hold: "#/components/schemas/LiftHold"
          erase-record: "#/components/schemas/EraseRecord"
    PlaceHold:
      description: Places a legal hold. Nothing in the record, not even a single answer, can be erased until it is lifted.
      type: object
      required:
      - do
      - reason
      properties:
        do:
          type: string
          enum:
          - place-hold
        reason:
          type: string
          maxLength: 20000
    LiftHold:
      description: Lifts the legal hold.
      type: object
      required:
      - do
      - reason
      properties:
        do:
          type: string
          enum:
          - lift-hold
        reason:
          type: string
          maxLength: 20000
    EraseRecord:
      description: Permanently erases all personal data in the record. Refused while it is on hold or within its retention period.
      type: object
      required:
      - do
      - confirm
      properties:
        do:
          type: string
          enum:
          - erase-record
        confirm:
          type: string
          enum:
          - cannot be undone
    PersonSearch:
      type: object
      required:
      - names
      additionalProperties: false
      properties:
        names:
          type: array
          minItems: 1
          maxItems: 20
          description: The person's names and other spellings. A text matches if it has all the words of one.
          items:
            type: string
            maxLength: 200
        born:
          $ref: "#/components/schemas/GivenDay"
        page:
          type: integer
          minimum: 1
          default: 1
    PersonSearchResults:
      type: object
      additionalProperties: false
      required:
      - results
      - page
      - pages
      - total
      - notSearched
      - noteAuthors
      - draftAuthors
      - agenciesWithDrafts
      properties:
        results:
          type: array
          items:
            $ref: "#/components/schemas/PersonSearchResult"
        page:
          type: integer
        pages:
          type: integer
        total:
          type: integer
          format: int64
        notSearched:
          type: array
          items:
            type: string
          description: A description of what the search excludes.
        noteAuthors:
          type: array
          items:
            type: string
          description: Other users who have private notes, whatever their content.
        draftAuthors:
          type: array
          items:
            type: string
          description: The users who have private drafts of forms, whatever their content.
        agenciesWithDrafts:
          type: array
          items:
            type: string
          description: The agencies that have draft returns, whatever their content.
    PersonSearchResult:
      type: object
      additionalProperties: false
      required:
      - id
      - title
      - aboutPerson
      - matches
      - excerpts
      properties:
        id:
          type: string
          description: "`case:{reference}`, `meeting:{body}/{meeting}`, `person:{person}` or `history:{pastReview}`."
        title:
          type: string
        about:
          type: string
          description: The name and date of birth of its subject.
        aboutPerson:
          type: boolean
          description: Whether its subject seems to be the person searched for.
        matches:
          type: integer
          description: The number of matching passages. 0 if only the name of its subject is similar.
        excerpts:
          type: array
          items:
            $ref: "#/components/schemas/SearchExcerpt"
          description: The first 10 of those passages.
    SearchExcerpt:
      type: object
      additionalProperties: false
      required:
      - section
      - text
      properties:
        section:
          type: string
        text:
          type: string
          description: Empty if only the title of the section matches.
    ChosenRecord:
      type: object
      required:
      - id
      - include
      additionalProperties: false
      properties:
        id:
          type: string
          maxLength: 200
          description: The id of a search result.
        include:
          type: string
          enum:
          - whole
          - extracts
          description: Extracts are the passages and files that name the person. A meeting can only be included as extracts.
        requester:
          type: string
          maxLength: 200
          description: 'Whose data was requested: an id from the preview''s `people`, or `none`.'
    BundleInclusion:
      type: object
      description: Something to put back in the redacted copy. The access log records the choice when that copy is downloaded.
      required:
      - id
      - reason
      additionalProperties: false
      properties:
        id:
          type: string
          maxLength: 200
          description: An id from the preview's `leftOut`.
        reason:
          type: string
          enum:
          - consent
          - already-known
          - own-data
          - reasonable
    BundleSelection:
      type: object
      required:
      - names
      - records
      additionalProperties: false
      properties:
        names:
          type: array
          minItems: 1
          maxItems: 20
          description: The person's names and other spellings. A text matches if it has all the words of one.
          items:
            type: string
            maxLength: 200
        born:
          $ref: "#/components/schemas/GivenDay"
        records:
          type: array
          minItems: 1
          maxItems: 500
          items:
            $ref: "#/components/schemas/ChosenRecord"
        omitFiles:
          type: array
          maxItems: 100
          description: The ids of files to leave out.
          items:
            type: string
            maxLength: 200
        disclose:
          type: array
          maxItems: 100
          items:
            $ref: "#/components/schemas/BundleInclusion"
    RedactedBundleSelection:
      type: object
      required:
      - names
      - records
      - redact
      additionalProperties: false
      properties:
        names:
          type: array
          minItems: 1
          maxItems: 20
          description: The person's names and other spellings. A text matches if it has all the words of one.
          items:
            type: string
            maxLength: 200
        born:
          $ref: "#/components/schemas/GivenDay"
        records:
          type: array
          minItems: 1
          maxItems: 500
          items:
            $ref: "#/components/schemas/ChosenRecord"
        omitFiles:
          type: array
          maxItems: 100
          description: The ids of files to leave out.
          items:
            type: string
            maxLength: 200
        redact:
          type: array
          maxItems: 100
          description: Further names to remove. It may be empty.
          items:
            type: string
            maxLength: 200
        disclose:
          type: array
          maxItems: 100
          items:
            $ref: "#/components/schemas/BundleInclusion"
    BundlePreview:
      type: object
      additionalProperties: false
      required:
      - files
      - names
      - professionals
      - omissions
      - otherSubjects
      - people
      - leftOut
      properties:
        files:
          type: array
          items:
            $ref: "#/components/schemas/BundleFile"
        names:
          type: array
          items:
            type: string
          description: Names to consider redacting, from the name fields of the chosen records.
        professionals:
          type: array
          items:
            type: string
          description: The partnership's people who are named in the chosen text.
        omissions:
          type: array
          items:
            type: string
          description: Material that belongs to the chosen records but must be checked manually.
        otherSubjects:
          type: array
          items:
            type: string
          description: For each other subject of a chosen case, the entries that are about them or name them.
        people:
          type: array
          items:
            $ref: "#/components/schemas/BundlePeople"
        leftOut:
          type: array
          items:
            $ref: "#/components/schemas/BundleLeftOut"
          description: What the redacted copy leaves out unless it is in `disclose`.
    BundlePeople:
      type: object
      additionalProperties: false
      required:
      - record
      - title
      - candidates
      properties:
        record:
          type: string
        title:
          type: string
        requester:
          type: string
          description: Absent if it is not known which candidate is the requester, so that everyone's details are left out.
        candidates:
          type: array
          items:
            $ref: "#/components/schemas/BundlePerson"
    BundlePerson:
      type: object
      additionalProperties: false
      required:
      - id
      - description
      properties:
        id:
          type: string
        description:
          type: string
    BundleLeftOut:
      type: object
      additionalProperties: false
      required:
      - id
      - belongsTo
      - description
      properties:
        id:
          type: string
        belongsTo:
          type: string
          description: The title of its record.
        description:
          type: string
    BundleFile:
      type: object
      additionalProperties: false
      required:
      - id
      - name
      - size
      - belongsTo
      - available
      properties:
        id:
          type: string
        name:
          type: string
        size:
          type: string
          description: The size, as text.
        belongsTo:
          type: string
          description: The title of its record.
        available:
          type: boolean
          description: False until the file has passed the virus scan.
    SignedHeads:
      type: object
      additionalProperties: false
      required:
      - heads
      properties:
        heads:
          type: array
          items:
            $ref: "#/components/schemas/SignedHead"
    SignedHead:
      type: object
      additionalProperties: false
      required:
      - counter
      - made
      - leaves
      - entries
      - block
      properties:
        counter:
          type: integer
          format: int64
        made:
          type: string
          format: date-time
        leaves:
          type: integer
          format: int64
          description: The number of journals and published texts that the tree head covers.
        entries:
          type: integer
          format: int64
          description: The total number of entries in those journals.
        block:
          type: string
          description: The signed text and its signature, as written in a file of tree heads.
    SigningKeys:
      type: object
      additionalProperties: false
      required:
      - signsNow
      - keys
      properties:
        signsNow:
          type: string
          description: The id of the current signing key.
        keys:
          type: array
          items:
            $ref: "#/components/schemas/SigningKey"
    SigningKey:
      type: object
      additionalProperties: false
      required:
      - id
      - algorithm
      - encoded
      properties:
        id:
          type: string
          description: The first sixteen hexadecimal digits of the key's SHA-256.
        algorithm:
          type: string
          enum:
          - Ed25519
        encoded:
          type: string
          description: X.509 SubjectPublicKeyInfo in Base64.
    Refusals:
      type: object
      additionalProperties: false
      required:
      - refusals
      - page
      - pages
      - total
      properties:
        refusals:
          type: array
          items:
            $ref: "#/components/schemas/RefusalRow"
        page:
          type: integer
        pages:
          type: integer
        total:
          type: integer
          format: int64
    RefusalRow:
      type: object
      additionalProperties: false
      required:
      - at
      - name
      - operation
      - wanted
      - rules
      - changedMeanwhile
      properties:
        at:
          type: string
          format: date-time
        name:
          type: string
          description: The requester's name, or a note that they have no role in the partnership.
        operation:
          type: string
          description: The requested operation, as a `do` value.
        wanted:
          type: string
          description: A description of the operation.
        reference:
          type: string
          description: The case reference. Absent if there was no case or the caller cannot access it.
        meeting:
          type: object
          required:
          - body
          - meeting
          additionalProperties: false
          properties:
            body:
              type: string
            meeting:
              type: string
        rules:
          type: array
          description: The rules that refused the request. Empty if an answer was missing or inconsistent with the record.
          items:
            type: object
            required:
            - id
            additionalProperties: false
            properties:
              id:
                type: string
              says:
                type: string
                description: The rule's wording in the latest policy version that has it.
        changedMeanwhile:
          type: boolean
          description: Whether the request was based on a state that had since changed.
    BoardPaperEntry:
      type: object
      additionalProperties: false
      properties:
        chairText:
          type: string
          maxLength: 5000
        word:
          type: boolean
          description: Whether to download it in Word instead of as a PDF.
    ShownNumber:
      type: object
      description: A number. None is withheld, so `fewerThan` is always absent.
      additionalProperties: false
      properties:
        value:
          type: integer
          format: int64
        fewerThan:
          type: integer
    ScrutinyFigures:
      type: object
      additionalProperties: false
      required:
      - from
      - to
      - rows
      properties:
        from:
          type: string
          format: date
        to:
          type: string
          format: date
        rows:
          type: array
          items:
            $ref: "#/components/schemas/ScrutinyRow"
    ScrutinyRow:
      type: object
      additionalProperties: false
      required:
      - partnership
      - name
      - concept
      - reviews
      - stages
      - concerns
      properties:
        partnership:
          type: string
        name:
          type: string
          description: The partnership's name.
        concept:
          type: string
          description: The kind of review, as a category common to all partnerships.
        reviews:
          $ref: "#/components/schemas/ShownNumber"
        stages:
          type: object
          additionalProperties:
            $ref: "#/components/schemas/ScrutinyDays"
          description: 'By stage: recommended, endorsed, decided, ended. A stage that no review reached is omitted.'
        concerns:
          type: object
          additionalProperties:
            $ref: "#/components/schemas/ShownNumber"
          description: |
            The number of reviews with each concern: late, overdue, inquorate, dissent, overridden, extended, unanswered.
    ScrutinyDays:
      type: object
      description: Calendar days from the referral.
      additionalProperties: false
      required:
      - reached
      - median
      - fourInFive
      properties:
        reached:
          $ref: "#/components/schemas/ShownNumber"
        median:
          $ref: "#/components/schemas/ShownNumber"
        fourInFive:
          allOf:
          - $ref: "#/components/schemas/ShownNumber"
          description: The number of days within which four in five of those reviews reached the stage.
    ScrutinyReviews:
      type: object
      additionalProperties: false
      required:
      - from
      - to
      - reviews
      properties:
        from:
          type: string
          format: date
        to:
          type: string
          format: date
        reviews:
          type: array
          items:
            $ref: "#/components/schemas/ScrutinyReview"
    ScrutinyReview:
      type: object
      additionalProperties: false
      required:
      - reference
      - review
      - concept
      - received
      - days
      - decided
      - limitsInTime
      - concerns
      properties:
        reference:
          type: string
        review:
          type: string
        concept:
          type: string
        received:
          type: string
          format: date
        days:
          type: object
          additionalProperties:
            type: integer
            format: int64
          description: Calendar days from the referral to each stage it reached.
        decided:
          type: array
          items:
            type: string
          description: The outcomes of the review's decisions, as common categories.
        limitsInTime:
          type: integer
        concerns:
          type: object
          additionalProperties:
            type: integer
          description: The count of each concern in the review. Concerns that do not occur are omitted.
    PastReviews:
      type: object
      additionalProperties: false
      required:
      - reviews
      - page
      - pages
      - total
      properties:
        reviews:
          type: array
          items:
            $ref: "#/components/schemas/PastReview"
        page:
          type: integer
        pages:
          type: integer
        total:
          type: integer
          format: int64
    PastReview:
      type: object
      description: A review imported from the partnership's own records. It is not a case.
      additionalProperties: false
      required:
      - id
      - reference
      - type
      - typeName
      - received
      - themes
      - source
      - imported
      - findings
      - recommendations
      - actions
      properties:
        id:
          type: string
        reference:
          type: string
          description: The partnership's own reference.
        title:
          type: string
        type:
          type: string
        typeName:
          type: string
        outcome:
          type: string
          description: The id of the option decided.
        outcomeName:
          type: string
        received:
          type: string
          format: date
        decided:
          type: string
          format: date
        reported:
          type: string
          format: date
          description: When the outcome was sent to whoever must be told.
        signedOff:
          type: string
          format: date
        published:
          type: string
          format: date
        ended:
          type: string
          format: date
        themes:
          type: array
          items:
            type: string
        notes:
          type: string
        source:
          type: string
          description: The sheet and row that it came from.
        imported:
          type: string
          format: date
        keptUntil:
          type: string
          format: date
          description: Absent if the policy sets no retention period, or the review is unfinished or a case.
        findings:
          type: array
          items:
            $ref: "#/components/schemas/PastItem"
        recommendations:
          type: array
          items:
            $ref: "#/components/schemas/PastItem"
        actions:
          type: array
          items:
            $ref: "#/components/schemas/PastItem"
        state:
          type: string
          enum:
          - unfinished
          - plan-only
          description: Absent for a finished review. `plan-only` holds the plan of a case, or of no review.
        continuedIn:
          type: string
          description: The reference of the case that is counted in its place.
    PastItem:
      type: object
      description: An imported finding, recommendation or action.
      additionalProperties: false
      required:
      - id
      - text
      - themes
      - source
      properties:
        id:
          type: string
        number:
          type: string
        text:
          type: string
        themes:
          type: array
          items:
            type: string
        goodPractice:
          type: boolean
        recommendation:
          type: string
          description: The id of the recommendation that an action answers.
        agency:
          type: string
          description: Absent if no one agency owns the action.
        status:
          type: string
          enum:
          - not-started
          - in-progress
          - reported-done
          - closed
          - not-recorded
        due:
          type: string
          format: date
        done:
          type: string
          format: date
        effect:
          type: string
          enum:
          - improved
          - unchanged
          - too-early
        checked:
          type: string
          format: date
        notes:
          type: string
        source:
          type: string
        trackedIn:
          type: string
          description: The reference of the case or matter that now holds it. The other fields stay as imported.
        trackedAs:
          type: string
          description: Its id there.
    ImportedActionsToTrack:
      type: object
      required:
      - actions
      additionalProperties: false
      properties:
        actions:
          type: array
          maxItems: 200
          items:
            $ref: "#/components/schemas/ImportedActionToTrack"
        matchReason:
          type: string
          maxLength: 20000
          description: Why words that may identify a person can be shared.
    ImportedActionToTrack:
      type: object
      required:
      - pastItem
      additionalProperties: false
      properties:
        pastItem:
          type: string
          description: The imported action's id.
        agency:
          type: string
          description: Required if it was imported without one.
        due:
          type: string
          format: date
          description: Required if it was imported without one.
    ImportedActionsTracked:
      type: object
      additionalProperties: false
      required:
      - actions
      properties:
        actions:
          type: integer
    PastReviewToRemove:
      type: object
      required:
      - reason
      additionalProperties: false
      properties:
        reason:
          type: string
          maxLength: 20000
    HistoryToRemove:
      type: object
      required:
      - reviews
      - reason
      additionalProperties: false
      properties:
        reviews:
          type: integer
          minimum: 1
          description: The number of past reviews, as a confirmation.
        reason:
          type: string
          maxLength: 20000
    HistoryRemoval:
      type: object
      additionalProperties: false
      required:
      - reviews
      properties:
        reviews:
          type: integer
          description: How many past reviews were deleted or changed.
    ScrutinyMeasures:
      type: object
      additionalProperties: false
      required:
      - from
      - to
      - type
      - types
      - notes
      - partnerships
      properties:
        from:
          type: string
          format: date
        to:
          type: string
          format: date
        type:
          type: string
        types:
          type: array
          items:
            type: string
        notes:
          type: array
          items:
            type: string
        partnerships:
          type: array
          items:
            $ref: "#/components/schemas/ScrutinyPartnershipMeasures"
    ScrutinyPartnershipMeasures:
      type: object
      description: Outcomes and full reviews are left out while the caller is auditing blind.
      additionalProperties: false
      required:
      - partnership
      - name
      - measures
      - outcomes
      properties:
        partnership:
          type: string
        name:
          type: string
        measures:
          type: array
          items:
            $ref: "#/components/schemas/ScrutinyMeasure"
        outcomes:
          type: array
          items:
            $ref: "#/components/schemas/ScrutinyShare"
    ScrutinyMeasure:
      type: object
      additionalProperties: false
      required:
      - measure
      - label
      - definition
      - value
      properties:
        measure:
          type: string
        label:
          type: string
        definition:
          type: string
        value:
          type: integer
    ScrutinyOutcomes:
      type: object
      description: Outcomes and timeliness by partnership. A number that a blind audit hides is absent.
      required:
      - type
      - types
      - firstYear
      - lastYear
      - notes
      - partnerships
      properties:
        type:
          type: string
        types:
          type: array
          items:
            type: string
        firstYear:
          type: integer
        lastYear:
          type: integer
        notes:
          type: array
          items:
            type: string
          description: What the totals leave out or withhold.
        partnerships:
          type: array
          items:
            $ref: "#/components/schemas/ScrutinyOutcomeFigures"
    ScrutinyOutcomeFigures:
      type: object
      description: One partnership’s figures, including its imported history.
      required:
      - partnership
      - name
      - exact
      - leavesOut
      - outcomes
      - decisions
      - toDecision
      - toSignOff
      - toPublication
      - actions
      - reviews
      properties:
        partnership:
          type: string
        name:
          type: string
        exact:
          type: boolean
          description: Whether the caller may open every counted review.
        leavesOut:
          type: boolean
          description: 'Always false: totals include cases that are closed to the caller.'
        decided:
          type: integer
          format: int64
        undecided:
          type: integer
          format: int64
        imported:
          type: integer
          format: int64
        outcomes:
          type: array
          items:
            $ref: "#/components/schemas/ScrutinyShare"
        decisions:
          $ref: "#/components/schemas/ScrutinyTimeliness"
        limit:
          $ref: "#/components/schemas/ScrutinyLimit"
        toDecision:
          $ref: "#/components/schemas/ScrutinyElapsed"
        toSignOff:
          $ref: "#/components/schemas/ScrutinyElapsed"
        toPublication:
          $ref: "#/components/schemas/ScrutinyElapsed"
        actions:
          $ref: "#/components/schemas/ScrutinyTimeliness"
        reviews:
          type: array
          items:
            $ref: "#/components/schemas/ScrutinyCountedReview"
    ScrutinyShare:
      type: object
      description: The decisions with one outcome.
      required:
      - outcome
      properties:
        outcome:
          type: string
          description: What the option counts as. Empty if it is unclassified.
        decisions:
          type: integer
          format: int64
    ScrutinyTimeliness:
      type: object
      description: How many met their own due date.
      properties:
        onTime:
          type: integer
          format: int64
        late:
          type: integer
          format: int64
        unmeasured:
          type: integer
          format: int64
    ScrutinyLimit:
      type: object
      description: The partnership’s own time limit.
      required:
      - length
      - unit
      properties:
        length:
          type: integer
        unit:
          type: string
    ScrutinyElapsed:
      type: object
      description: Calendar days from the referral.
      properties:
        reached:
          type: integer
          format: int64
        medianDays:
          type: integer
          format: int64
    ScrutinyCountedReview:
      type: object
      description: A counted review that the caller may open.
      required:
      - reference
      - imported
      - received
      properties:
        reference:
          type: string
        imported:
          type: boolean
        received:
          type: string
          format: date
        outcome:
          type: string
        taken:
          type: integer
          description: In the units of its limit.
        onTime:
          type: boolean
    PartnershipOverview:
      type: object
      additionalProperties: false
      required:
      - year
      - asAt
      - coverage
      - waiting
      - moreWaiting
      - changes
      - charts
      - measures
      properties:
        year:
          type: string
        asAt:
          type: string
          format: date
        coverage:
          type: string
          description: What the totals cover.
        meetingBody:
          type: string
        meetingDate:
          type: string
          format: date
        waiting:
          type: array
          items:
            $ref: "#/components/schemas/OverviewItem"
        moreWaiting:
          type: integer
        changes:
          type: array
          items:
            $ref: "#/components/schemas/OverviewItem"
        charts:
          type: array
          items:
            $ref: "#/components/schemas/OverviewChart"
        measures:
          type: array
          items:
            $ref: "#/components/schemas/OverviewMeasure"
          description: Every measure, with the same count for every caller. Those of full reviews are left out while the caller has a blind sample to reveal.
    LateList:
      type: object
      additionalProperties: false
      required:
      - asAt
      - headline
      - items
      properties:
        asAt:
          type: string
          format: date
        headline:
          type: string
        droppedSince:
          type: string
          format: date
          description: The board's last meeting at which attendance was recorded. Without one, every dropped action is listed.
        items:
          type: array
          items:
            $ref: "#/components/schemas/LateItem"
    LateItem:
      type: object
      additionalProperties: false
      required:
      - kind
      - id
      - status
      - statusText
      properties:
        kind:
          type: string
          description: "`referral`, `review`, `action`, `recurring-task` or `business`. More may be added."
        id:
          type: string
        reference:
          type: string
        source:
          type: string
          description: The review's published title, or else its reference.
        title:
          type: string
          description: Left out for an action that the caller cannot open. Only those who can open a record get its reason.
        owner:
          type: string
        firstDue:
          type: string
          format: date
        due:
          type: string
          format: date
          description: The date that is now planned. Work that missed an earlier date stays overdue.
        status:
          type: string
          description: "`overdue`, `delayed`, `past-target`, `waiting`, `challenged`, `awaiting-sign-off`, `postponed` or `dropped`. More may be added."
        statusText:
          type: string
        reason:
          type: string
    OverviewMeasure:
      type: object
      additionalProperties: false
      required:
      - code
      - label
      - definition
      - count
      properties:
        code:
          type: string
          description: Such as `actions-overdue`. More may be added.
        label:
          type: string
        definition:
          type: string
        count:
          type: integer
    OverviewItem:
      type: object
      additionalProperties: false
      required:
      - label
      - title
      - detail
      properties:
        label:
          type: string
        title:
          type: string
        detail:
          type: string
    OverviewChart:
      type: object
      additionalProperties: false
      required:
      - topic
      - headline
      - columns
      - rows
      - note
      properties:
        topic:
          type: string
        headline:
          type: string
        columns:
          type: array
          items:
            type: string
        rows:
          type: array
          items:
            type: array
            items:
              type: string
          description: A number that describes people may be replaced by “fewer than 5”.
        note:
          type: string
    ReviewLog:
      type: object
      additionalProperties: false
      required:
      - year
      - coverage
      - reviews
      properties:
        year:
          type: string
        coverage:
          type: string
        reviews:
          type: array
          items:
            $ref: "#/components/schemas/ReviewLogEntry"
    ReviewLogEntry:
      type: object
      additionalProperties: false
      required:
      - reference
      - type
      - imported
      - addedUnderWay
      - received
      - outcome
      - endorsement
      properties:
        reference:
          type: string
        type:
          type: string
        imported:
          type: boolean
        addedUnderWay:
          type: boolean
        received:
          type: string
          format: date
        decided:
          type: string
          format: date
        outcome:
          type: string
        endorsement:
          type: string
        onTime:
          type: boolean
          description: Whether it met its first time limit.
        signedOff:
          type: string
          format: date
        published:
          type: string
          format: date
        withdrawn:
          type: string
          format: date
          description: When its report was withdrawn, unless it has been published again.
    PeriodReports:
      type: object
      additionalProperties: false
      required:
      - reports
      properties:
        reports:
          type: array
          items:
            $ref: "#/components/schemas/PeriodReportSummary"
    PeriodReportSummary:
      type: object
      additionalProperties: false
      required:
      - register
      - period
      - name
      - state
      - withdrawn
      properties:
        register:
          type: string
        period:
          type: string
        name:
          type: string
        reference:
          type: string
        state:
          type: string
          enum:
          - not-started
          - draft
          - awaiting-approval
          - approved
          - published
        withdrawn:
          type: boolean
          description: Whether it was taken down after publication. Its `state` is still approved.
    PeriodReport:
      type: object
      additionalProperties: false
      required:
      - register
      - period
      - name
      - state
      - withdrawn
      - from
      - to
      - asAt
      - sections
      - differences
      properties:
        register:
          type: string
        period:
          type: string
        name:
          type: string
        reference:
          type: string
          description: That of its matter, once it is started.
        state:
          type: string
          enum:
          - not-started
          - draft
          - awaiting-approval
          - approved
          - published
        withdrawn:
          type: boolean
          description: Whether it was taken down after publication. Its `state` is still approved.
        from:
          type: string
          format: date
        to:
          type: string
          format: date
        asAt:
          type: string
          format: date
        frozenOn:
          type: string
          format: date
        brief:
          $ref: "#/components/schemas/PeriodReportTable"
          description: The opening summary. Its headline is the lead, and each line is a key figure.
        sections:
          type: array
          items:
            $ref: "#/components/schemas/PeriodReportSection"
        differences:
          type: array
          items:
            type: string
          description: How the records have come to differ from the frozen tables.
    PeriodReportSection:
      type: object
      additionalProperties: false
      required:
      - id
      - name
      - optional
      - text
      - markdown
      - canWrite
      - tables
      - gaps
      properties:
        id:
          type: string
        name:
          type: string
        part:
          type: string
        optional:
          type: boolean
        text:
          type: string
        markdown:
          type: string
          description: 'The same text with its structure. Send it back with `format: markdown`.'
        revision:
          type: integer
          format: int64
        writtenBy:
          type: string
        requestedFrom:
          type: string
        due:
          type: string
          format: date
        canWrite:
          type: boolean
        tables:
          type: array
          items:
            $ref: "#/components/schemas/PeriodReportTable"
        gaps:
          type: array
          items:
            type: string
          description: What it cannot yet evidence.
    PeriodReportTable:
      type: object
      additionalProperties: false
      required:
      - id
      - title
      - columns
      - lines
      - note
      properties:
        id:
          type: string
        title:
          type: string
        columns:
          type: array
          items:
            type: string
        lines:
          type: array
          items:
            $ref: "#/components/schemas/PeriodReportLine"
        note:
          type: string
        headline:
          type: string
          description: The sentence that states its finding.
    PeriodReportLine:
      type: object
      additionalProperties: false
      required:
      - cells
      - sources
      properties:
        cells:
          type: array
          items:
            type: string
        sources:
          type: array
          items:
            $ref: "#/components/schemas/PeriodReportSource"
          description: The rows behind it that the caller can open. Empty in a frozen table.
    PeriodReportSource:
      type: object
      additionalProperties: false
      required:
      - reference
      - imported
      - date
      properties:
        reference:
          type: string
        imported:
          type: boolean
        action:
          type: string
        date:
          type: string
          format: date
    PeriodReportEntry:
      oneOf:
      - $ref: "#/components/schemas/WriteReportSection"
      - $ref: "#/components/schemas/RequestReportSection"
      discriminator:
        propertyName: do
        mapping:
          write-section: "#/components/schemas/WriteReportSection"
          request-section: "#/components/schemas/RequestReportSection"
    WriteReportSection:
      type: object
      description: Replaces the text of a section.
      required:
      - do
      - section
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - write-section
        format:
          type: string
          enum:
          - plain
          - markdown
          description: Of `text`; `plain` if omitted. Markdown has paragraphs, headings, lists and tables only.
        section:
          type: string
          maxLength: 200
        text:
          type: string
          maxLength: 20000
          description: The complete text. Omit to clear it.
        revision:
          type: integer
          format: int64
          minimum: 1
          description: The `revision` last read, if any. If a colleague has saved the section since, the response is 412.
        matchReason:
          type: string
          maxLength: 20000
          description: Why words that may identify a person can be shared.
    RequestReportSection:
      type: object
      description: Asks a person to write a section, in place of anyone asked before.
      required:
      - do
      - section
      - author
      - due
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - request-section
        section:
          type: string
          maxLength: 200
        author:
          type: string
          minLength: 1
          maxLength: 80
        due:
          type: string
          format: date
    ActionReport:
      description: Reports progress on an action.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - progress
        - text
        properties:
          progress:
            type: string
            enum:
            - committed
            - under-way
            - done
            - cannot
            description: "`committed` accepts the action without changing its state."
          text:
            type: string
            maxLength: 20000
            description: What was done and what has changed as a result.
    Actions:
      type: object
      additionalProperties: false
      required:
      - actions
      - page
      - pages
      - total
      properties:
        actions:
          type: array
          items:
            $ref: "#/components/schemas/Action"
        imported:
          type: array
          items:
            $ref: "#/components/schemas/ImportedAction"
          description: The imported actions on this page, if there are any. They count in `total`.
        page:
          type: integer
        pages:
          type: integer
        total:
          type: integer
          format: int64
    ImportedAction:
      type: object
      additionalProperties: false
      required:
      - pastReview
      - pastItem
      - reference
      - what
      - agencyName
      - status
      properties:
        pastReview:
          type: string
        pastItem:
          type: string
        reference:
          type: string
        what:
          type: string
        recommendation:
          type: string
        agency:
          type: string
        agencyName:
          type: string
        by:
          type: string
          format: date
        status:
          type: string
    Action:
      type: object
      additionalProperties: false
      required:
      - reference
      - action
      - what
      - review
      - agency
      - agencyName
      - by
      - state
      - reports
      - evidence
      - said
      - awaitsCheck
      - checks
      - committed
      - firstDue
      - overdueAfter
      properties:
        reference:
          type: string
        action:
          type: string
          description: The action's id within the case.
        what:
          description: What must be done, in the same format as a case's facts.
        recommendation:
          type: string
          description: The recommendation that the action addresses, if the caller can access the case.
        review:
          type: string
        agency:
          type: string
          description: Empty if an imported plan gave no single agency. `agencyName` then has the plan's words.
        agencyName:
          type: string
        person:
          type: string
          description: The responsible person at the agency. If absent, the agency decides.
        by:
          type: string
          format: date
          description: The last day that is now planned.
        state:
          type: string
          enum:
          - agreed
          - under-way
          - done
          - cannot
          - accepted
          - given-up
          description: "`done` and `cannot` await sign-off by the business unit."
        reports:
          type: boolean
          description: Whether the caller may report progress.
        evidence:
          type: array
          items:
            type: string
          description: The names of the files attached to the action, in the same way as to a step of its review.
        said:
          type: array
          items:
            $ref: "#/components/schemas/ActionSaid"
        measure:
          description: In the same format as a case's facts.
        awaitsCheck:
          type: boolean
          description: Whether the action is completed and its impact has yet to be checked.
        checkDue:
          type: string
          format: date
        checkMethod:
          description: In the same format as a case's facts.
        checks:
          type: array
          items:
            $ref: "#/components/schemas/ImpactCheck"
        type:
          type: string
          description: One of the review's `action types`, if it has any.
        committed:
          type: boolean
          description: Whether its present owner has accepted it or reported on it.
        firstDue:
          type: string
          format: date
          description: The last day that was first agreed.
        overdueAfter:
          type: string
          format: date
          description: The first due date that was missed, or else `by`. After it, an action that is `agreed`, `under-way` or `cannot` is overdue.
        movedBecause:
          description: Why `by` was last changed, in the same format as a case's facts.
    ImpactCheck:
      type: object
      additionalProperties: false
      required:
      - place
      - when
      - result
      - evidence
      properties:
        place:
          type: integer
          format: int64
          description: The sequence number of its journal entry.
        when:
          type: string
        result:
          type: string
          enum:
          - improved
          - unchanged
          - too-early
        evidence:
          description: In the same format as a case's facts.
    CaseRecommendations:
      type: object
      additionalProperties: false
      required:
      - recommendations
      properties:
        recommendations:
          type: array
          items:
            $ref: "#/components/schemas/CaseRecommendation"
    CaseRecommendation:
      type: object
      additionalProperties: false
      required:
      - recommendation
      - review
      - text
      - answered
      - actions
      properties:
        recommendation:
          type: string
        review:
          type: string
        text:
          description: In the same format as a case's facts.
        how:
          description: How practice should change, in the same format as a case's facts.
        answered:
          type: boolean
          description: Whether it has an action, or a reason for having none.
        response:
          type: string
          enum:
          - accepted
          - not-accepted
          - met-another-way
          - superseded
        reason:
          description: In the same format as a case's facts.
        supersededBy:
          type: string
        actions:
          type: array
          items:
            type: string
    CaseContacts:
      type: object
      additionalProperties: false
      required:
      - people
      - promises
      - significantDates
      properties:
        lead:
          type: string
          description: The person who leads contact with the family.
        people:
          type: array
          items:
            $ref: "#/components/schemas/ContactedPerson"
        promises:
          type: array
          items:
            $ref: "#/components/schemas/FamilyPromise"
        significantDates:
          type: array
          items:
            $ref: "#/components/schemas/SignificantDate"
    ContactedPerson:
      type: object
      additionalProperties: false
      required:
      - member
      - name
      - description
      - practitioner
      - doNotContact
      - details
      - owed
      - log
      - letters
      properties:
        member:
          type: string
        name:
          type: string
        description:
          type: string
          description: Their relationship to the subject, or their role and organisation.
        practitioner:
          type: boolean
        doNotContact:
          type: boolean
        details:
          type: array
          items:
            $ref: "#/components/schemas/Fact"
        owed:
          type: array
          items:
            $ref: "#/components/schemas/OwedContact"
        log:
          type: array
          items:
            $ref: "#/components/schemas/LoggedContact"
        letters:
          type: array
          items:
            type: string
    OwedContact:
      type: object
      additionalProperties: false
      required:
      - review
      - step
      - name
      properties:
        review:
          type: string
        step:
          type: string
        name:
          type: string
    LoggedContact:
      type: object
      additionalProperties: false
      required:
      - place
      - when
      properties:
        place:
          type: integer
          format: int64
          description: The sequence number of its journal entry.
        when:
          type: string
        review:
          type: string
        step:
          type: string
        outcome:
          type: string
          description: As in `record-contact`.
        note:
          type: string
    FamilyPromise:
      type: object
      additionalProperties: false
      required:
      - promise
      - member
      - text
      - due
      - open
      properties:
        promise:
          type: string
        member:
          type: string
        text:
          type: string
        due:
          type: string
          format: date
        open:
          type: boolean
        note:
          type: string
          description: What was done about it.
    SignificantDate:
      type: object
      additionalProperties: false
      required:
      - day
      - description
      properties:
        day:
          type: string
          format: date
        description:
          type: string
    ActionSaid:
      type: object
      additionalProperties: false
      required:
      - place
      - when
      - by
      - came
      properties:
        place:
          type: integer
          format: int64
          description: The sequence number of its journal entry.
        when:
          type: string
        by:
          type: string
        came:
          type: string
          enum:
          - agreed
          - under-way
          - done
          - cannot
          - accepted
          - given-up
          description: The action's status after this entry.
        text:
          description: In the same format as a case's facts.
    ReviewReportEntry:
      oneOf:
      - $ref: "#/components/schemas/SaveReportSection"
      - $ref: "#/components/schemas/RedraftReportSection"
      - $ref: "#/components/schemas/CheckReportText"
      - $ref: "#/components/schemas/SubmitReport"
      - $ref: "#/components/schemas/RedirectReport"
      - $ref: "#/components/schemas/SignOffReport"
      - $ref: "#/components/schemas/ReturnReport"
      discriminator:
        propertyName: do
        mapping:
          save-section: "#/components/schemas/SaveReportSection"
          redraft-section: "#/components/schemas/RedraftReportSection"
          check-text: "#/components/schemas/CheckReportText"
          submit-report: "#/components/schemas/SubmitReport"
          redirect-report: "#/components/schemas/RedirectReport"
          sign-off-report: "#/components/schemas/SignOffReport"
          return-report: "#/components/schemas/ReturnReport"
    SaveReportSection:
      type: object
      description: Replaces the text of a section.
      required:
      - do
      - section
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - save-section
        format:
          type: string
          enum:
          - plain
          - markdown
          description: Of `text`; `plain` if omitted. Markdown has paragraphs, headings, lists and tables only.
        section:
          type: string
          maxLength: 200
        text:
          type: string
          maxLength: 20000
          description: The complete text. Omit to clear it or, with `answers` or `recommendations`, to keep it.
        answers:
          type: object
          description: Answers to the section's `questions`, by id. Those left out are kept, and an empty one is cleared.
          additionalProperties:
            type: string
            maxLength: 20000
        recommendations:
          type: array
          maxItems: 20
          description: Replaces the whole list, in the section that `listsRecommendations`. Omit to keep it.
          items:
            type: object
            required:
            - text
            additionalProperties: false
            properties:
              text:
                type: string
                maxLength: 20000
        revision:
          type: integer
          format: int64
          minimum: 1
          description: The `revision` last read for the section, if it has one. If a colleague has saved the section since, nothing is recorded and the response is 412.
    RedraftReportSection:
      type: object
      description: Discards the edits to a section and drafts it from the record again.
      required:
      - do
      - section
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - redraft-section
        section:
          type: string
          maxLength: 200
        revision:
          type: integer
          format: int64
          minimum: 1
          description: The `revision` last read for the section, if it has one. If a colleague has saved the section since, nothing is recorded and the response is 412.
    CheckReportText:
      type: object
      description: Confirms that the text of these sections is still true. If the report is `outdated`, submit it again first.
      required:
      - do
      - sections
      - recordVersion
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - check-text
        sections:
          type: array
          items:
            type: string
          description: Some or all of `uncheckedSections`.
        recordVersion:
          type: integer
          format: int64
          minimum: 1
          description: The `recordVersion` that was read. The check is refused if the facts or a source have changed since.
    SubmitReport:
      type: object
      description: Sends the report for sign-off. The decision must be final. No required section may be empty, no text unchecked and no challenge unanswered.
      required:
      - do
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - submit-report
        chair:
          type: string
          minLength: 1
          maxLength: 80
          description: One of `signers`. Optional if there is only one.
    RedirectReport:
      type: object
      description: Sends the report for sign-off to another signer, with a reason. It has the requirements of `submit-report`.
      required:
      - do
      - chair
      - reason
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - redirect-report
        chair:
          type: string
          minLength: 1
          maxLength: 80
          description: One of `standIns` or `signers`.
        reason:
          type: string
          maxLength: 20000
    SignOffReport:
      type: object
      description: Signs the report off. For the chair it was sent to.
      required:
      - do
      - submission
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - sign-off-report
        submission:
          type: integer
          format: int64
          minimum: 1
          description: The `submission` of the version that was read.
    ReturnReport:
      type: object
      description: Asks for changes. For the chair it was sent to.
      required:
      - do
      - submission
      - reason
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - return-report
        submission:
          type: integer
          format: int64
          minimum: 1
          description: The `submission` of the version that was read.
        reason:
          type: string
          maxLength: 20000
    ReviewReport:
      type: object
      additionalProperties: false
      required:
      - name
      - recipient
      - state
      - decided
      - outdated
      - sections
      - signers
      - canEdit
      - canSignOff
      - standIns
      - sources
      - recommendations
      - coveredQuestions
      - uncheckedSections
      - recordVersion
      properties:
        name:
          type: string
        recipient:
          type: string
        address:
          type: string
        state:
          type: string
          enum:
          - draft
          - awaiting-sign-off
          - changes-requested
          - signed-off
        decided:
          type: boolean
          description: Whether the decisions that it reports are final.
        outdated:
          type: boolean
          description: Whether the record has changed since it was submitted.
        submission:
          type: integer
          format: int64
          description: The sequence number of the entry that submitted this version.
        awaiting:
          type: string
          description: The id of the chair who has to sign it off.
        signOff:
          $ref: "#/components/schemas/ReviewReportAct"
        requestedChanges:
          type: string
        sections:
          type: array
          items:
            $ref: "#/components/schemas/ReviewReportSection"
        signers:
          type: array
          items:
            $ref: "#/components/schemas/ReviewReportSigner"
        canEdit:
          type: boolean
        canSignOff:
          type: boolean
        standIns:
          type: array
          items:
            $ref: "#/components/schemas/ReviewReportSigner"
          description: Those to whom `redirect-report` can send it. Empty unless the caller can edit it.
        redirectionReason:
          type: string
        sources:
          type: array
          items:
            $ref: "#/components/schemas/ReviewReportSource"
          description: The passages that can be quoted. Empty unless the caller can edit it.
        recommendations:
          type: array
          items:
            type: string
          description: The recommendations that are not yet actions. Until the report lists some, those that its text suggests.
        coveredQuestions:
          type: array
          items:
            type: string
          description: Once it is signed off, the questions of the sending step that it answers with yes.
        uncheckedSections:
          type: array
          items:
            type: string
          description: The sections that need `check-text` before sign-off. API versions before 2026-12-31 are flagged instead of refused.
        recordVersion:
          type: integer
          format: int64
          description: Identifies the state of the case record, for `check-text`.
    ReviewReportGap:
      type: object
      additionalProperties: false
      required:
      - text
      - blocking
      properties:
        text:
          type: string
        blocking:
          type: boolean
          description: Whether it stops the report from being sent for sign-off.
    ReviewReportSource:
      type: object
      additionalProperties: false
      required:
      - from
      - about
      - text
      - keyEvent
      - sections
      properties:
        from:
          type: string
        about:
          type: string
          description: The question that it answers, or the date of a key event.
        text:
          type: string
        keyEvent:
          type: boolean
        sections:
          type: array
          items:
            type: string
          description: The sections that are drafted from it.
    ReviewReportSection:
      type: object
      additionalProperties: false
      required:
      - section
      - name
      - optional
      - tables
      - text
      - markdown
      - gaps
      - questions
      - listsRecommendations
      - recommendations
      - suggestedRecommendations
      properties:
        section:
          type: string
        name:
          type: string
        hint:
          type: string
        optional:
          type: boolean
        tables:
          type: array
          items:
            $ref: "#/components/schemas/ReviewReportTable"
        text:
          type: string
          description: The saved text, or else the draft from the record.
        markdown:
          type: string
          description: 'The same text with its structure. Send it back with `format: markdown`.'
        revision:
          type: integer
          format: int64
          description: Absent until the section is first saved.
        edited:
          $ref: "#/components/schemas/ReviewReportAct"
        gaps:
          type: array
          items:
            $ref: "#/components/schemas/ReviewReportGap"
        questions:
          type: array
          items:
            $ref: "#/components/schemas/ReviewReportQuestion"
        listsRecommendations:
          type: boolean
          description: Whether the report's recommendations are saved with this section.
        recommendations:
          type: array
          items:
            type: string
        suggestedRecommendations:
          type: array
          items:
            type: string
          description: Parts of its text for a person to confirm. Empty once the report lists recommendations.
    ReviewReportQuestion:
      type: object
      description: A question that the policy leaves to the report. Its answer is printed after the section's text.
      additionalProperties: false
      required:
      - question
      - name
      - required
      properties:
        question:
          type: string
        name:
          type: string
        hint:
          type: string
        required:
          type: boolean
          description: Whether sign-off needs its answer.
        answer:
          type: string
    ReviewReportTable:
      type: object
      description: Built from the record. To change it, correct the record.
      additionalProperties: false
      required:
      - name
      - columns
      - rows
      properties:
        name:
          type: string
        columns:
          type: array
          items:
            type: string
        rows:
          type: array
          items:
            type: array
            items:
              type: string
    ReviewReportAct:
      type: object
      additionalProperties: false
      required:
      - name
      - role
      - at
      properties:
        name:
          type: string
        role:
          type: string
        at:
          type: string
          format: date-time
    ReviewReportSigner:
      type: object
      additionalProperties: false
      required:
      - person
      - name
      properties:
        person:
          type: string
        name:
          type: string
        awayUntil:
          type: string
          format: date
    ReviewDocuments:
      type: object
      additionalProperties: false
      required:
      - documents
      properties:
        documents:
          type: array
          items:
            $ref: "#/components/schemas/ReviewDocument"
    ReviewDocument:
      type: object
      additionalProperties: false
      required:
      - document
      - name
      - step
      - commentsFrom
      - versions
      - circulations
      - comments
      properties:
        document:
          type: string
        name:
          type: string
        step:
          type: string
        approved:
          type: integer
          description: The number of the version that is signed off.
        commentsFrom:
          type: array
          items:
            type: string
          description: The bodies to which a draft may be sent.
        missingSections:
          type: array
          items:
            type: string
          description: The headings of the policy's template that the latest version lacks. Absent if there is no template or no readable text.
        versions:
          type: array
          items:
            $ref: "#/components/schemas/DocumentVersion"
        circulations:
          type: array
          items:
            $ref: "#/components/schemas/DraftCirculation"
        comments:
          type: array
          items:
            $ref: "#/components/schemas/DraftComment"
    DocumentVersion:
      type: object
      additionalProperties: false
      required:
      - version
      - status
      - file
      - place
      - by
      - attached
      properties:
        version:
          type: integer
        agency:
          type: string
        status:
          type: string
          enum:
          - draft
          - signed-off
          - not-signed-off
          - replaced
          - current
        file:
          type: string
        place:
          type: integer
          format: int64
        name:
          type: string
        sha256:
          type: string
        by:
          type: string
        attached:
          type: string
          format: date-time
    DraftCirculation:
      type: object
      additionalProperties: false
      required:
      - version
      - bodies
      - closes
      - awaited
      properties:
        version:
          type: integer
        bodies:
          type: array
          items:
            type: string
        closes:
          type: string
          format: date
        message:
          type: string
        awaited:
          type: array
          items:
            type: string
          description: The members who have yet to reply. Only for the author and the business unit.
    DraftComment:
      type: object
      additionalProperties: false
      required:
      - comment
      - version
      - replaced
      - by
      - recorded
      - nothing
      properties:
        comment:
          type: integer
          format: int64
        version:
          type: integer
        replaced:
          type: boolean
          description: Whether a later version has replaced the one commented on.
        by:
          type: string
        agency:
          type: string
        recorded:
          type: string
          format: date-time
        nothing:
          type: boolean
          description: Whether the reply is “no comments”.
        where:
          type: string
        text:
          type: string
        accepted:
          type: boolean
          description: Absent until the comment is answered.
        reply:
          type: string
    ReviewDocumentEntry:
      type: object
      required:
      - do
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - circulate-draft
          - comment-on-draft
          - no-comments
          - answer-comment
        version:
          type: integer
          description: Required except for `answer-comment`.
        bodies:
          type: array
          items:
            type: string
          description: For `circulate-draft`.
        closes:
          type: string
          format: date
          description: 'For `circulate-draft`: the last day for comments.'
        message:
          type: string
          maxLength: 20000
        agency:
          type: string
          description: The agency for which the business unit records a reply.
        where:
          type: string
          maxLength: 200
          description: The page or paragraph.
        text:
          type: string
          maxLength: 20000
          description: Required for `comment-on-draft`.
        comment:
          type: integer
          format: int64
          description: For `answer-comment`.
        accepted:
          type: boolean
        reply:
          type: string
          maxLength: 20000
          description: Required if the comment is not accepted.
        matchReason:
          type: string
          maxLength: 20000
          description: Why words that may identify a person can be shared.
    CommentTasks:
      type: object
      additionalProperties: false
      required:
      - tasks
      properties:
        tasks:
          type: array
          items:
            $ref: "#/components/schemas/CommentTask"
    CommentTask:
      type: object
      additionalProperties: false
      required:
      - reference
      - review
      - document
      - name
      - kind
      properties:
        reference:
          type: string
        review:
          type: string
        document:
          type: string
        name:
          type: string
        kind:
          type: string
          enum:
          - comment
          - answer-comments
        closes:
          type: string
          format: date
    DocumentTemplates:
      type: object
      additionalProperties: false
      required:
      - templates
      properties:
        templates:
          type: array
          items:
            $ref: "#/components/schemas/DocumentTemplate"
    DocumentTemplate:
      type: object
      additionalProperties: false
      required:
      - type
      - form
      - name
      - headings
      properties:
        type:
          type: string
        form:
          type: string
        name:
          type: string
        headings:
          type: array
          items:
            type: string
    ReportTasks:
      type: object
      additionalProperties: false
      required:
      - tasks
      properties:
        tasks:
          type: array
          items:
            $ref: "#/components/schemas/ReportTask"
    ReportTask:
      type: object
      additionalProperties: false
      required:
      - reference
      - review
      - name
      - kind
      properties:
        reference:
          type: string
        review:
          type: string
        name:
          type: string
        kind:
          type: string
          enum:
          - sign-off
          - make-changes
          - confirm-publication
          - change-publication
          - publish
          - write-section
        dueDate:
          type: string
          format: date
          description: The last day for sending the report.
    PublicationEntry:
      oneOf:
      - $ref: "#/components/schemas/PrepareRelease"
      - $ref: "#/components/schemas/SubmitRelease"
      - $ref: "#/components/schemas/ConfirmRelease"
      - $ref: "#/components/schemas/ReturnRelease"
      - $ref: "#/components/schemas/PublishRelease"
      - $ref: "#/components/schemas/WithdrawRelease"
      - $ref: "#/components/schemas/KeepRelease"
      discriminator:
        propertyName: do
        mapping:
          prepare-release: "#/components/schemas/PrepareRelease"
          submit-release: "#/components/schemas/SubmitRelease"
          confirm-release: "#/components/schemas/ConfirmRelease"
          return-release: "#/components/schemas/ReturnRelease"
          publish-release: "#/components/schemas/PublishRelease"
          withdraw-release: "#/components/schemas/WithdrawRelease"
          keep-release: "#/components/schemas/KeepRelease"
    PrepareRelease:
      type: object
      description: Chooses the content of the next edition. It replaces any draft and its confirmation.
      required:
      - do
      - review
      - step
      - title
      - summary
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - prepare-release
        review:
          type: string
          maxLength: 200
        step:
          type: string
          maxLength: 200
        answer:
          type: string
          maxLength: 200
          description: The step's own answer, if it has a list of them.
        files:
          type: array
          items:
            $ref: "#/components/schemas/ChosenReleaseFile"
        title:
          type: string
          maxLength: 200
        summary:
          type: string
          maxLength: 20000
        reviewer:
          type: string
          maxLength: 200
        otherNames:
          type: string
          maxLength: 200
          description: Further names and nicknames to search for, separated by commas. They are not published.
        editionNote:
          type: string
          maxLength: 200
          description: What has changed. Required for a corrected edition, and shown to the public.
        themes:
          type: array
          maxItems: 10
          items:
            type: string
          description: The ids of the themes that readers can filter by.
    SubmitRelease:
      type: object
      description: Searches the draft and sends it to a second person.
      required:
      - do
      - review
      - step
      - draft
      - checker
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - submit-release
        review:
          type: string
          maxLength: 200
        step:
          type: string
          maxLength: 200
        draft:
          type: integer
          format: int64
          minimum: 1
          description: The `number` of the draft that was read.
        checker:
          type: string
          maxLength: 80
          description: One of `checkers`.
        reason:
          type: string
          maxLength: 20000
          description: Why it can be published. Required if the search finds anything.
        lookedAtUnchecked:
          type: boolean
          description: Must be true if anything could not be searched.
    ConfirmRelease:
      type: object
      description: Confirms the draft, as the person it was sent to.
      required:
      - do
      - review
      - step
      - draft
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - confirm-release
        review:
          type: string
          maxLength: 200
        step:
          type: string
          maxLength: 200
        draft:
          type: integer
          format: int64
          minimum: 1
          description: The `number` of the draft that was read.
    ReturnRelease:
      type: object
      description: Asks for changes to the draft.
      required:
      - do
      - review
      - step
      - draft
      - reason
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - return-release
        review:
          type: string
          maxLength: 200
        step:
          type: string
          maxLength: 200
        draft:
          type: integer
          format: int64
          minimum: 1
          description: The `number` of the draft that was read.
        reason:
          type: string
          maxLength: 20000
    PublishRelease:
      type: object
      description: Publishes the confirmed draft and completes its step.
      required:
      - do
      - review
      - step
      - draft
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - publish-release
        review:
          type: string
          maxLength: 200
        step:
          type: string
          maxLength: 200
        draft:
          type: integer
          format: int64
          minimum: 1
          description: The `number` of the draft that was read.
        hosted:
          type: boolean
          description: Whether the files go on the public page. Otherwise `address` is required. A release to every agency has neither.
        address:
          type: string
          maxLength: 500
          description: Its https address on another website.
        answers:
          $ref: "#/components/schemas/AnswerMap"
        basis:
          $ref: "#/components/schemas/Basis"
        happened:
          $ref: "#/components/schemas/GivenWhen"
        why:
          type: string
          maxLength: 20000
    WithdrawRelease:
      type: object
      description: Takes the release down. Its address then answers 410.
      required:
      - do
      - review
      - step
      - reason
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - withdraw-release
        review:
          type: string
          maxLength: 200
        step:
          type: string
          maxLength: 200
        urgent:
          type: boolean
          description: Whether to ignore how long it must stay public.
        reason:
          type: string
          maxLength: 20000
        why:
          type: string
          maxLength: 20000
    KeepRelease:
      type: object
      description: Lets the release stay public when its case is erased.
      required:
      - do
      - review
      - step
      additionalProperties: false
      properties:
        do:
          type: string
          enum:
          - keep-release
        review:
          type: string
          maxLength: 200
        step:
          type: string
          maxLength: 200
    ChosenReleaseFile:
      type: object
      description: One of the release's `files`.
      required:
      - place
      additionalProperties: false
      properties:
        place:
          type: integer
          format: int64
          minimum: 1
    PublicPageEntry:
      type: object
      description: Turns the public page on or off.
      required:
      - turn
      additionalProperties: false
      properties:
        turn:
          type: string
          enum:
          - "on"
          - "off"
    Publication:
      type: object
      description: What a case publishes.
      additionalProperties: false
      required:
      - publicPage
      - familyDates
      - releases
      properties:
        publicPage:
          type: boolean
          description: Whether the public page is on.
        familyDates:
          type: array
          items:
            $ref: "#/components/schemas/FamilyDateToAvoid"
        releases:
          type: array
          items:
            $ref: "#/components/schemas/Release"
    FamilyDateToAvoid:
      type: object
      description: A birthday or anniversary in the past week or the next 60 days.
      additionalProperties: false
      required:
      - day
      - description
      - nearToday
      properties:
        day:
          type: string
          format: date
        description:
          type: string
        nearToday:
          type: boolean
          description: Whether it is within a week of today.
    Release:
      type: object
      description: What one step publishes.
      additionalProperties: false
      required:
      - review
      - step
      - stage
      - ruledOut
      - checklist
      - files
      - problems
      - checkers
      - keptAfterErasure
      properties:
        review:
          type: string
        step:
          type: string
        stage:
          type: string
          enum:
          - no-draft
          - prepared
          - awaiting-confirmation
          - changes-requested
          - confirmed
          description: How far the next edition has come.
        ruledOut:
          type: boolean
          description: Whether the policy or a decision rules publication out.
        checklist:
          type: array
          items:
            $ref: "#/components/schemas/ReleaseRequirement"
        files:
          type: array
          items:
            $ref: "#/components/schemas/ReleasableFile"
        draft:
          $ref: "#/components/schemas/ReleaseContent"
        problems:
          type: array
          items:
            type: string
        search:
          type: array
          items:
            $ref: "#/components/schemas/ReleaseSearchPart"
        searchedFor:
          type: array
          items:
            $ref: "#/components/schemas/SearchedDetails"
        checkers:
          type: array
          items:
            $ref: "#/components/schemas/ReleaseChecker"
        awaiting:
          type: string
          description: The person who has to act next.
        published:
          $ref: "#/components/schemas/PublicRelease"
        earliestRemoval:
          type: string
          format: date
        keptAfterErasure:
          type: boolean
    ReleaseRequirement:
      type: object
      description: One thing that the policy requires before publication.
      additionalProperties: false
      required:
      - name
      - state
      - detail
      - rule
      properties:
        name:
          type: string
        state:
          type: string
          enum:
          - done
          - missing
          - also-owed
        detail:
          type: string
        step:
          type: string
        rule:
          type: string
    ReleasableFile:
      type: object
      description: A file that may be published.
      additionalProperties: false
      required:
      - place
      - name
      - label
      properties:
        place:
          type: integer
          format: int64
        name:
          type: string
        label:
          type: string
          description: What the public page calls it.
        version:
          type: integer
    ReleaseContent:
      type: object
      description: The content of the next edition.
      additionalProperties: false
      required:
      - number
      - files
      - title
      - summary
      - reviewer
      - editionNote
      - themes
      - otherNames
      properties:
        number:
          type: integer
          format: int64
        answer:
          type: string
        files:
          type: array
          items:
            type: integer
            format: int64
        title:
          type: string
        summary:
          type: string
        reviewer:
          type: string
        editionNote:
          type: string
        themes:
          type: array
          items:
            type: string
        otherNames:
          type: string
          description: Further names to search for. They are never published.
    MeetingSearch:
      type: object
      description: What the search found in a public meeting's text and in each of its papers.
      additionalProperties: false
      required:
      - search
      properties:
        search:
          type: array
          items:
            $ref: "#/components/schemas/ReleaseSearchPart"
    SearchedDetails:
      type: object
      description: The details of one kind that the search looked for, as far as the caller may see them.
      additionalProperties: false
      required:
      - kind
      - details
      properties:
        kind:
          type: string
          enum:
          - name
          - similar-name
          - birth-date
          - death-date
          - address
          - school
          - reference
          - restricted
        details:
          type: array
          items:
            type: string
    ReleaseSearchPart:
      type: object
      description: What the search found in one file or in the public page's text. At most 100 matches are listed.
      additionalProperties: false
      required:
      - name
      - matches
      - total
      - unchecked
      properties:
        name:
          type: string
        matches:
          type: array
          items:
            $ref: "#/components/schemas/ReleaseMatch"
        total:
          type: integer
        unchecked:
          type: array
          items:
            type: string
    ReleaseMatch:
      type: object
      description: A detail of the case that was found.
      additionalProperties: false
      required:
      - kind
      - location
      - before
      - found
      - after
      properties:
        kind:
          type: string
          enum:
          - name
          - similar-name
          - birth-date
          - death-date
          - address
          - school
          - reference
          - restricted
        location:
          type: string
          enum:
          - title
          - summary
          - release-details
          - body
          - header
          - footer
          - footnote
          - comment
          - tracked-change
          - hidden-text
          - text-box
          - alt-text
          - link
          - bookmark
          - annotation
          - form-field
          - earlier-version
          - properties
          - hidden-data
        page:
          type: integer
        before:
          type: string
        found:
          type: string
        after:
          type: string
    ReleaseChecker:
      type: object
      description: A person who can be asked to confirm.
      additionalProperties: false
      required:
      - person
      - name
      properties:
        person:
          type: string
        name:
          type: string
    PublicRelease:
      type: object
      description: The public copy of a release, at `/public/{partnership}/releases/{id}`.
      additionalProperties: false
      required:
      - id
      - kind
      - title
      - date
      - edition
      - updated
      - withdrawn
      properties:
        id:
          type: string
        kind:
          type: string
          enum:
          - review
          - bulletin
          - annual-report
          - guidance
          - meeting
        title:
          type: string
          description: Empty once withdrawn.
        date:
          type: string
          format: date
        edition:
          type: integer
        updated:
          type: string
          format: date-time
        withdrawn:
          type: boolean
        address:
          type: string
        reference:
          type: string
          description: Its case, if the caller can open it.
    PublicPage:
      type: object
      description: The public page and its releases.
      additionalProperties: false
      required:
      - "on"
      - releases
      properties:
        "on":
          type: boolean
        releases:
          type: array
          items:
            $ref: "#/components/schemas/PublicRelease"
    Letterhead:
      type: object
      additionalProperties: false
      required:
      - address
      - telephone
      - email
      properties:
        address:
          type: string
        telephone:
          type: string
        email:
          type: string
        logo:
          type: string
          description: A PNG image in Base64.
    LetterheadEntry:
      type: object
      additionalProperties: false
      properties:
        address:
          type: string
          maxLength: 400
          description: Up to 8 lines.
        telephone:
          type: string
          maxLength: 40
        email:
          type: string
          maxLength: 200
        logo:
          type: string
          description: A PNG or JPEG file of up to 1 MB, in Base64. Omit to keep the current logo.
        removeLogo:
          type: boolean
    AssignedReviews:
      type: object
      additionalProperties: false
      required:
      - reviews
      properties:
        reviews:
          type: array
          items:
            $ref: "#/components/schemas/AssignedReview"
    AssignedReview:
      type: object
      additionalProperties: false
      required:
      - reference
      - review
      - type
      - mustDeclare
      - requests
      - comments
      properties:
        reference:
          type: string
        review:
          type: string
        type:
          type: string
        mustDeclare:
          type: boolean
        requests:
          type: integer
          description: The number of written requests that await a reply.
        replyBy:
          type: string
          format: date
        comments:
          type: integer
          format: int64
          description: The number of comments on their drafts that await an answer.
    Commission:
      type: object
      additionalProperties: false
      required:
      - reviews
      properties:
        reviews:
          type: array
          items:
            $ref: "#/components/schemas/ReviewCommission"
        link:
          $ref: "#/components/schemas/HandedLink"
    ReviewCommission:
      type: object
      additionalProperties: false
      required:
      - review
      - step
      - role
      - yours
      - criteria
      - candidates
      - reviewers
      - requests
      properties:
        review:
          type: string
        step:
          type: string
        role:
          type: string
        yours:
          type: boolean
          description: Whether the caller is its reviewer.
        criteria:
          type: array
          items:
            $ref: "#/components/schemas/Ask"
        candidates:
          type: array
          items:
            $ref: "#/components/schemas/ReviewerCandidate"
        reviewers:
          type: array
          items:
            $ref: "#/components/schemas/AppointedReviewer"
        costs:
          $ref: "#/components/schemas/ReviewCosts"
        requests:
          type: array
          items:
            $ref: "#/components/schemas/ReviewerRequest"
    ReviewerCandidate:
      type: object
      additionalProperties: false
      required:
      - place
      - name
      - quote
      - notes
      - answers
      - fails
      properties:
        place:
          type: integer
          format: int64
        name:
          type: string
        address:
          type: string
        quote:
          type: string
        notes:
          type: string
        answer:
          type: string
        answers:
          $ref: "#/components/schemas/AnswerMap"
        fails:
          type: array
          items:
            type: string
          description: The ids of the criteria that they do not meet.
    AppointedReviewer:
      type: object
      additionalProperties: false
      required:
      - appointment
      - candidate
      - name
      - standing
      - from
      - whyChosen
      - whyEnded
      properties:
        appointment:
          type: string
        candidate:
          type: integer
          format: int64
        person:
          type: string
        name:
          type: string
        standing:
          type: string
          enum:
          - invited
          - active
          - ended
        from:
          type: string
          format: date
        whyChosen:
          type: string
        whyEnded:
          type: string
    ReviewCosts:
      type: object
      description: Amounts are in pounds. The total is all invoices, plus what is committed but not yet invoiced, less credits.
      additionalProperties: false
      required:
      - total
      - notYetInvoiced
      - overspend
      - lines
      properties:
        budget:
          type: string
        total:
          type: string
        notYetInvoiced:
          type: string
        overspend:
          type: string
        lines:
          type: array
          items:
            $ref: "#/components/schemas/ReviewCost"
    ReviewCost:
      type: object
      additionalProperties: false
      required:
      - place
      - day
      - kind
      - amount
      - description
      properties:
        place:
          type: integer
          format: int64
        day:
          type: string
          format: date
        kind:
          type: string
          enum:
          - budget
          - commitment
          - invoice
          - credit
        amount:
          type: string
        commitment:
          type: integer
          format: int64
        description:
          type: string
    ReviewerRequest:
      type: object
      additionalProperties: false
      required:
      - asked
      properties:
        asked:
          $ref: "#/components/schemas/ReviewerMessage"
        replyBy:
          type: string
          format: date
        reply:
          $ref: "#/components/schemas/ReviewerMessage"
    ReviewerMessage:
      type: object
      additionalProperties: false
      required:
      - place
      - day
      - author
      - text
      properties:
        place:
          type: integer
          format: int64
        day:
          type: string
          format: date
        author:
          type: string
        text:
          type: string
    CommissionEntry:
      oneOf:
      - $ref: "#/components/schemas/RecordCandidate"
      - $ref: "#/components/schemas/AppointReviewer"
      - $ref: "#/components/schemas/InviteReviewer"
      - $ref: "#/components/schemas/RemoveReviewer"
      - $ref: "#/components/schemas/RecordCost"
      - $ref: "#/components/schemas/AskReviewer"
      - $ref: "#/components/schemas/ReplyAsReviewer"
      discriminator:
        propertyName: do
        mapping:
          record-candidate: "#/components/schemas/RecordCandidate"
          appoint-reviewer: "#/components/schemas/AppointReviewer"
          invite-reviewer: "#/components/schemas/InviteReviewer"
          remove-reviewer: "#/components/schemas/RemoveReviewer"
          record-cost: "#/components/schemas/RecordCost"
          ask-reviewer: "#/components/schemas/AskReviewer"
          reply-as-reviewer: "#/components/schemas/ReplyAsReviewer"
    RecordCandidate:
      description: Records a candidate with their quote. `answers` holds the criteria.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - review
        - name
        - quote
        properties:
          do:
            type: string
            enum:
            - record-candidate
          review:
            type: string
            maxLength: 200
          name:
            type: string
            maxLength: 200
          address:
            type: string
            maxLength: 200
          quote:
            type: string
            maxLength: 200
            description: Pounds, such as 1200.50 or £1,200.50. Never negative.
          notes:
            type: string
            maxLength: 20000
          answer:
            type: string
            maxLength: 200
            description: The response that describes them, if the appointing step lists responses.
          answers:
            $ref: "#/components/schemas/AnswerMap"
    AppointReviewer:
      description: Appoints a candidate to this review only, completes the appointing step and commits their quote. A reason is needed if they fail a criterion or another quote is lower.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - review
        - candidate
        properties:
          do:
            type: string
            enum:
            - appoint-reviewer
          review:
            type: string
            maxLength: 200
          candidate:
            type: integer
            format: int64
            minimum: 1
          address:
            type: string
            maxLength: 200
            description: Their email address, if they were recorded without one.
          reason:
            type: string
            maxLength: 20000
          answers:
            $ref: "#/components/schemas/AnswerMap"
    InviteReviewer:
      description: Gives access to the reviewer of a review that was added while already under way.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - review
        - name
        - address
        properties:
          do:
            type: string
            enum:
            - invite-reviewer
          review:
            type: string
            maxLength: 200
          name:
            type: string
            maxLength: 200
          address:
            type: string
            maxLength: 200
    RemoveReviewer:
      description: Ends a reviewer's appointment and their access at once.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - review
        - appointment
        - reason
        properties:
          do:
            type: string
            enum:
            - remove-reviewer
          review:
            type: string
            maxLength: 200
          appointment:
            type: string
            maxLength: 200
          reason:
            type: string
            maxLength: 20000
    RecordCost:
      description: Records an amount. All but a budget need a description. An invoice can name the commitment that it draws on.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - review
        - kind
        - amount
        properties:
          do:
            type: string
            enum:
            - record-cost
          review:
            type: string
            maxLength: 200
          kind:
            type: string
            enum:
            - budget
            - commitment
            - invoice
            - credit
          amount:
            type: string
            maxLength: 200
            description: Pounds, such as 1200.50 or £1,200.50. Never negative.
          commitment:
            type: integer
            format: int64
            minimum: 1
          description:
            type: string
            maxLength: 200
    AskReviewer:
      description: Sends the reviewer a written request.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - review
        - text
        properties:
          do:
            type: string
            enum:
            - ask-reviewer
          review:
            type: string
            maxLength: 200
          text:
            type: string
            maxLength: 20000
          replyBy:
            type: string
            format: date
    ReplyAsReviewer:
      description: Replies to a written request.
      allOf:
      - $ref: "#/components/schemas/Terms"
      - type: object
        required:
        - do
        - review
        - request
        - text
        properties:
          do:
            type: string
            enum:
            - reply-as-reviewer
          review:
            type: string
            maxLength: 200
          request:
            type: integer
            format: int64
            minimum: 1
          text:
            type: string
            maxLength: 20000
    Work:
      type: object
      additionalProperties: false
      required:
      - counts
      - due
      - undated
      - page
      - pages
      - total
      - meetings
      - requests
      - toConfirm
      properties:
        counts:
          $ref: "#/components/schemas/WorkCounts"
        due:
          type: array
          items:
            $ref: "#/components/schemas/WorkRow"
        undated:
          type: array
          items:
            $ref: "#/components/schemas/OpenTask"
          description: On the first page, the oldest 100 tasks that have no due date.
        page:
          type: integer
        pages:
          type: integer
        total:
          type: integer
          format: int64
        more:
          type: boolean
          description: 'Only with `capped`: whether there are more rows than `total`.'
        meetings:
          type: array
          items:
            $ref: "#/components/schemas/MeetingRow"
        requests:
          type: array
          items:
            $ref: "#/components/schemas/WaitingRequest"
          description: Case access requests that await the business unit. Empty for other users.
        toConfirm:
          type: array
          items:
            $ref: "#/components/schemas/MeetingToConfirm"
          description: Meetings whose record the caller has yet to confirm or dispute with `answer-record`.
    MeetingToConfirm:
      type: object
      additionalProperties: false
      required:
      - reference
      - place
      - recorded
      - waits
      properties:
        reference:
          type: string
        place:
          type: integer
          format: int64
          description: The sequence number of the entry that is based on the meeting.
        recorded:
          type: string
          format: date-time
        waits:
          type: boolean
          description: Whether the entry takes effect only after confirmation.
    WaitingRequest:
      type: object
      additionalProperties: false
      required:
      - reference
      - name
      - asked
      properties:
        reference:
          type: string
        name:
          type: string
        asked:
          $ref: "#/components/schemas/When"
    WorkCounts:
      type: object
      additionalProperties: false
      required:
      - openCases
      - overdue
      - dueThisWeek
      properties:
        openCases:
          type: integer
          format: int64
        overdue:
          type: integer
          format: int64
        dueThisWeek:
          type: integer
          format: int64
    WorkRow:
      type: object
      description: A task that is due. The reference is empty if it belongs to no case.
      additionalProperties: false
      required:
      - reference
      - title
      - stepName
      - rule
      - owesName
      - dueBefore
      - overdue
      - mine
      properties:
        reference:
          type: string
        title:
          type: string
        stepName:
          type: string
        rule:
          type: string
        owesName:
          type: string
        dueBefore:
          type: string
          format: date-time
          description: The instant at which it becomes overdue.
        overdue:
          type: boolean
        mine:
          type: boolean
        body:
          type: string
          description: For a recurring task outside any case, the body that it belongs to. Empty if there is none.
        duty:
          type: string
          description: The standing duty. Absent for a meeting.
        nobody:
          type: string
          description: A message saying that no one is available to do the task, if so.
    ToFind:
      type: object
      required:
      - text
      additionalProperties: false
      properties:
        text:
          type: string
          description: A case reference in any common form, a name, or words to search for. Accents are ignored.
        page:
          type: integer
          minimum: 1
          default: 1
    OpenTask:
      type: object
      additionalProperties: false
      required:
      - reference
      - step
      - name
      - owes
      - waitingSince
      properties:
        reference:
          type: string
        review:
          type: string
          description: Absent for a duty of the case itself.
        step:
          type: string
          description: The id of its step or, for a task on a report or draft, of that document.
        name:
          type: string
        owes:
          type: string
          description: The code of its owner, such as `agency:police` or `business unit`.
        dueBefore:
          type: string
          format: date-time
        waitingSince:
          type: string
          format: date
          description: The day on which it could first be done.
    CaseTasks:
      type: object
      additionalProperties: false
      required:
      - listed
      - yours
      - queued
      - waitingForOthers
      properties:
        listed:
          type: array
          items:
            $ref: "#/components/schemas/HomeTask"
          description: The rows of the caller's task list that belong to this case, including actions and private tasks.
        yours:
          type: array
          items:
            $ref: "#/components/schemas/OpenTask"
          description: The caller's tasks in the procedure.
        queued:
          type: array
          items:
            $ref: "#/components/schemas/OpenTask"
          description: The caller's tasks that follow another of theirs because they have no due date or, from version 2026-12-31, are notices of the same decision. They can be done now.
        waitingForOthers:
          type: array
          items:
            $ref: "#/components/schemas/OpenTask"
          description: Only from the reviews that the caller reads in full.
    Home:
      type: object
      additionalProperties: false
      required:
      - role
      - tasks
      - undatedTasks
      - approvals
      - liveReviews
      - reviewsPastLimit
      - overdueReturns
      - reviews
      - timeLimits
      - meetings
      - toDeclare
      - overdueActions
      properties:
        role:
          type: string
          description: business-unit, scrutineer, chair, member, agency-contact or reviewer.
        tasks:
          type: array
          items:
            $ref: "#/components/schemas/WorkRow"
          description: The first of the caller's dated tasks. `getWork` has the full list.
        undatedTasks:
          type: array
          items:
            $ref: "#/components/schemas/OpenTask"
        approvals:
          type: array
          items:
            $ref: "#/components/schemas/OpenTask"
          description: A chair's endorsements and individual decisions.
        liveReviews:
          type: integer
          format: int64
          description: A count above 1,000 means more than 1,000.
        reviewsPastLimit:
          type: integer
          format: int64
          description: "101 means more than 100."
        overdueReturns:
          type: integer
          format: int64
          description: "101 means more than 100."
        reviews:
          type: array
          items:
            $ref: "#/components/schemas/HomeReview"
          description: The most urgent reviews before and after the decision.
        timeLimits:
          type: array
          items:
            $ref: "#/components/schemas/HomeTimeLimit"
          description: The first 100 clocks that end in the next five weeks.
        meetings:
          type: array
          items:
            $ref: "#/components/schemas/MeetingRow"
        toDeclare:
          type: array
          items:
            type: string
          description: The cases at the caller's next meeting that need their declarations.
        overdueActions:
          type: array
          items:
            $ref: "#/components/schemas/HomeAgencyCount"
        timeliness:
          $ref: "#/components/schemas/HomeTimeliness"
        contact:
          $ref: "#/components/schemas/HomeContact"
    HomeTasks:
      type: object
      additionalProperties: false
      required:
      - rows
      - page
      - pages
      - total
      - more
      - overdue
      properties:
        rows:
          type: array
          items:
            $ref: "#/components/schemas/HomeTask"
        page:
          type: integer
        pages:
          type: integer
        total:
          type: integer
          format: int64
        more:
          type: boolean
          description: Whether there are more tasks than `total`.
        overdue:
          type: integer
          format: int64
        nextDue:
          type: string
          format: date
          description: The first due date that is still to come.
    HomeTask:
      type: object
      additionalProperties: false
      required:
      - kind
      - name
      - path
      - overdue
      properties:
        kind:
          type: string
          description: What it arose from, such as `work`, `referral` or `access-request`. More kinds may be added.
        name:
          type: string
        reference:
          type: string
          description: Absent if it belongs to no case.
        path:
          type: string
          description: The page where it is done, below the partnership's own.
        dueBefore:
          type: string
          format: date-time
        overdue:
          type: boolean
        waitingSince:
          type: string
          format: date
    HomeReview:
      type: object
      additionalProperties: false
      required:
      - reference
      - progress
      properties:
        reference:
          type: string
        progress:
          $ref: "#/components/schemas/ReviewSummary"
        clock:
          $ref: "#/components/schemas/HomeClock"
        meeting:
          $ref: "#/components/schemas/When"
        nextTask:
          $ref: "#/components/schemas/OpenTask"
    HomeClock:
      type: object
      additionalProperties: false
      required:
      - caption
      - unit
      - position
      - length
      - dueBefore
      - target
      properties:
        caption:
          type: string
        unit:
          type: string
          description: working-day, day or month.
        position:
          type: integer
          description: The unit that today falls in.
        length:
          type: integer
        dueBefore:
          type: string
          format: date-time
        target:
          type: boolean
    HomeTimeLimit:
      type: object
      additionalProperties: false
      required:
      - reference
      - caption
      - day
      properties:
        reference:
          type: string
        caption:
          type: string
        day:
          type: string
          format: date
    HomeAgencyCount:
      type: object
      additionalProperties: false
      required:
      - agency
      - name
      - count
      properties:
        agency:
          type: string
        name:
          type: string
        count:
          type: integer
    HomeTimeliness:
      type: object
      description: For a chair, how many of the reviews that they read met their first time limit this year.
      additionalProperties: false
      required:
      - onTime
      - total
      - latestOnly
      properties:
        onTime:
          type: integer
        total:
          type: integer
        latestOnly:
          type: boolean
          description: Whether only the latest reviews were counted.
    HomeContact:
      type: object
      description: The member of the business unit whom an agency contact can ask.
      additionalProperties: false
      required:
      - name
      - role
      properties:
        name:
          type: string
        role:
          type: string
        telephone:
          type: string
