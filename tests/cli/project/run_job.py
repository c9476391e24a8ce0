#!/usr/bin/env python3
"""run_job.py FILE: runs the only job of a pipeline for GitLab or GitHub as these services do, with the exit code of the
first command or step that failed."""
import subprocess
import sys

import yaml


def bash(script):
    print("$", script, flush=True)
    return subprocess.run(["bash", "-eo", "pipefail", "-c", script], check=False).returncode


def run_gitlab(job):
    status = bash("\n".join(job["script"]))
    bash("\n".join(job["after_script"]))
    return status


def run_github(job):
    status = 0
    for step in job["steps"]:
        if "run" in step and (status == 0 or step.get("if") == "always()"):
            own = bash(step["run"])
            status = status or own
    return status


with open(sys.argv[1], encoding="utf-8") as file:
    pipeline = yaml.safe_load(file)
if "jobs" in pipeline:
    (only,) = pipeline["jobs"].values()
    sys.exit(run_github(only))
(only,) = pipeline.values()
sys.exit(run_gitlab(only))
