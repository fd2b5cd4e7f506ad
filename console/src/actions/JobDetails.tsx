import { ApiError } from '../api/errors';
import type { Job } from '../api/jobs';
import { ErrorAlert } from '../ui/ErrorAlert';
import { JobProgress } from '../ui/JobProgress';

/** The steps of a job, and why it has failed. */
export function JobDetails({ report }: { report: Job }) {
  return (
    <>
      <JobProgress job={report} />
      {report.problem && <ErrorAlert error={new ApiError(report.problem)} />}
    </>
  );
}
